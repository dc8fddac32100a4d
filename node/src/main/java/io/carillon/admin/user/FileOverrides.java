package io.carillon.admin.user;

import io.carillon.auth.acl.AclFile;
import io.carillon.config.CarillonConfig;
import io.carillon.config.auth.AclKeys;
import io.carillon.config.listener.ListenerConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds where ACL files keep a run-time change from having its effect. */
record FileOverrides(CarillonConfig config, List<AclFile> files) {
    private static final int RULES_MAX = 5;

    boolean allowsByDefault(ListenerConfig listener) {
        Optional<Path> path = listener.access().aclFile().or(() -> config.find(AclKeys.FILE));
        return path.isEmpty()
                || files.stream()
                        .anyMatch(file -> file.path().equals(path.get()) && file.allowsByDefault());
    }

    List<String> ofDefaultDeny() {
        return catchAlls(
                true, "these rules still allow every topic to the clients that they match");
    }

    List<String> ofAllowRules() {
        List<String> warnings =
                new ArrayList<>(catchAlls(false, "these rules override stored allow rules"));
        for (ListenerConfig listener : config.listeners().values()) {
            listener.access()
                    .aclFile()
                    .filter(_ -> !listener.access().storedAllowRules())
                    .ifPresent(
                            path ->
                                    warnings.add(
                                            "stored allow rules do not apply on listener %s; to allow topics there, edit %s or set listeners.%s.acl.storedAllowRules"
                                                    .formatted(
                                                            listener.name(),
                                                            path,
                                                            listener.name())));
        }
        return warnings;
    }

    private List<String> catchAlls(boolean allowing, String effect) {
        List<String> rules =
                files.stream()
                        .flatMap(file -> file.catchAlls(allowing, RULES_MAX).stream())
                        .toList();
        return rules.isEmpty()
                ? List.of()
                : List.of(
                        effect
                                + "; if that is not intended, remove them from the file: "
                                + String.join("; ", rules));
    }
}
