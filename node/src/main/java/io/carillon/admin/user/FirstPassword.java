package io.carillon.admin.user;

import io.carillon.api.v1.AccessImpact;
import io.carillon.auth.stored.AccessPolicy;
import io.carillon.auth.stored.AccessTables;
import io.carillon.metadata.MetadataWrite;
import java.util.List;
import java.util.stream.Collectors;

/** Finds the anonymous clients that the first stored password disconnects. Blocks. */
record FirstPassword(AccessPolicy policy, DryRuns dryRuns) {
    private static final int NAMES_MAX = 10;

    AccessImpact impact() {
        return policy.isOpenUntilFirstPassword()
                ? dryRuns.impactOnConnections(
                        MetadataWrite.put(
                                AccessTables.ACCESS, AccessTables.DECOY, AccessTables.marker()))
                : AccessImpact.getDefaultInstance();
    }

    /** To be called before a password is stored. */
    List<String> warnings() {
        AccessImpact impact = impact();
        String names =
                impact.getLossesList().stream()
                        .map(AccessImpact.Loss::getClientId)
                        .limit(NAMES_MAX)
                        .collect(Collectors.joining(", "));
        return impact.getClients() == 0
                ? List.of()
                : List.of(
                        "the first stored password ends anonymous access, and disconnects %s%s; give them credentials, or set auth.allowAnonymous"
                                .formatted(
                                        names,
                                        impact.getClients() > NAMES_MAX ? " and others" : ""));
    }
}
