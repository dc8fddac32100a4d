package io.carillon.admin.user;

import com.google.rpc.Code;
import io.carillon.api.Refused;
import io.carillon.api.acl.AclDefault;
import io.carillon.auth.acl.RuleSpec;
import io.carillon.auth.stored.AccessTables;
import io.carillon.auth.stored.StoredSettings;
import io.carillon.mqtt.packet.StreamFilter;
import java.util.List;
import java.util.Set;

/** Rejects allow rules that would confine no client, until the operator has chosen the default. */
record DefaultChoice(GlobalRows rows, FileOverrides files) {
    /** Fails if the change adds such a rule. A dry run gets a warning instead. */
    List<String> require(List<RuleSpec> before, List<RuleSpec> after, boolean dryRun)
            throws Refused {
        Set<RuleSpec> known = Set.copyOf(before);
        if (after.stream().noneMatch(rule -> needsDefault(rule) && !known.contains(rule))
                || isMade()) {
            return List.of();
        }
        if (dryRun) {
            return List.of(AclDefault.NOT_CHOSEN);
        }
        throw new Refused(Code.FAILED_PRECONDITION, AclDefault.NOT_CHOSEN);
    }

    /** Reading a stream needs a rule under any default. */
    private static boolean needsDefault(RuleSpec rule) {
        return rule.allows()
                && !rule.topics().stream().allMatch(each -> each.startsWith(StreamFilter.PREFIX));
    }

    private boolean isMade() throws Refused {
        StoredSettings settings =
                StoredSettings.decode(
                        rows.read(AccessTables.ACCESS, AccessTables.SETTINGS).value());
        return settings.denyByDefault()
                || settings.allowByDefault()
                || files.config().listeners().values().stream().noneMatch(files::allowsByDefault);
    }
}
