package io.carillon.api.cli.importer.acl;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The clients that a rule applies to.
 *
 * @param conditions by their keys in the ACL file; a client must meet all
 */
public record Who(Map<String, String> conditions) {
    public static final Who EVERYBODY = new Who(Map.of());
    public static final Who ANONYMOUS = new Who(Map.of("anonymous", "true"));

    public static Who ofUser(String name) {
        return new Who(Map.of("user", name));
    }

    public static Who ofClient(String id) {
        return new Who(Map.of("client", id));
    }

    public static Who ofGroup(String name) {
        return new Who(Map.of("group", name));
    }

    public static Who ofUserPrefix(String prefix) {
        return new Who(Map.of("userPrefix", prefix));
    }

    public static Who ofClientPrefix(String prefix) {
        return new Who(Map.of("clientPrefix", prefix));
    }

    /** The clients in both sets; empty if one rule can't express that. */
    public Optional<Who> and(Who other) {
        Map<String, String> both = new HashMap<>(conditions);
        both.putAll(other.conditions);
        return both.entrySet().containsAll(conditions.entrySet())
                ? Optional.of(new Who(both))
                : Optional.empty();
    }

    String text() {
        return conditions.entrySet().stream()
                .map(each -> " for " + each.getKey() + " " + each.getValue())
                .sorted()
                .collect(Collectors.joining());
    }
}
