package io.carillon.auth.acl;

import java.util.Collections;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The clients that a rule is for: all that are in each of the sets that are not empty.
 *
 * @param anonymous for anonymous clients only
 */
record ClientSelector(
        Set<String> users, Set<String> clients, Set<String> groups, boolean anonymous) {
    static final ClientSelector EVERYBODY = new ClientSelector(Set.of(), Set.of(), Set.of(), false);
    static final ClientSelector ANONYMOUS = new ClientSelector(Set.of(), Set.of(), Set.of(), true);

    ClientSelector {
        users = Set.copyOf(users);
        clients = Set.copyOf(clients);
        groups = Set.copyOf(groups);
    }

    static ClientSelector user(String name) {
        return new ClientSelector(Set.of(name), Set.of(), Set.of(), false);
    }

    /** How many names it has, at least 1. */
    int names() {
        return Math.max(1, users.size() + clients.size() + groups.size());
    }

    boolean includes(Subject subject) {
        return (!anonymous || subject.userName() == null)
                && isOneOf(users, subject.userName())
                && isOneOf(clients, subject.clientId())
                && (groups.isEmpty() || !Collections.disjoint(groups, subject.groups()));
    }

    private static boolean isOneOf(Set<String> names, @Nullable String name) {
        return names.isEmpty() || name != null && names.contains(name);
    }
}
