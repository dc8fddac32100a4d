package io.carillon.auth.acl;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The group memberships that an ACL file declares. */
final class Groups {
    private final Map<String, Set<String>> byUser = new HashMap<>();

    Groups(Map<String, Set<String>> usersByGroup) {
        usersByGroup.forEach(
                (group, users) -> {
                    for (String user : users) {
                        byUser.computeIfAbsent(user, _ -> new HashSet<>()).add(group);
                    }
                });
    }

    Stream<String> names() {
        return byUser.values().stream().flatMap(Set::stream);
    }

    Subject subject(@Nullable String userName, String clientId, Set<String> tokenGroups) {
        Set<String> known = userName == null ? Set.of() : byUser.getOrDefault(userName, Set.of());
        if (tokenGroups.isEmpty()) {
            return new Subject(userName, clientId, known);
        }
        Set<String> all = new HashSet<>(tokenGroups);
        all.addAll(known);
        return new Subject(userName, clientId, all);
    }
}
