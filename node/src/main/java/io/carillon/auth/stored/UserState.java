package io.carillon.auth.stored;

import io.carillon.auth.acl.AclException;
import io.carillon.auth.acl.RuleSet;
import io.carillon.auth.acl.RuleSpec;
import io.carillon.auth.password.PasswordFileException;
import io.carillon.auth.password.User;
import io.carillon.metadata.MetadataRow;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A compiled {@link StoredUser}.
 *
 * @param revision 0 without a row
 * @param denial why its clients are rejected, or null
 */
record UserState(
        long revision,
        @Nullable String denial,
        @Nullable User password,
        @Nullable User previous,
        long overlapEndMillis,
        Set<String> groups,
        List<RuleSpec> specs,
        RuleSet rules,
        Map<String, String> attributes) {
    static final UserState ABSENT = empty(0, null);
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.auth.password");

    static UserState empty(long revision, @Nullable String denial) {
        return new UserState(
                revision, denial, null, null, 0, Set.of(), List.of(), RuleSet.EMPTY, Map.of());
    }

    /** The state after a write. Unchanged passwords keep their cached verification. */
    UserState next(String name, MetadataRow row) {
        try {
            StoredUser user = StoredUser.decode(row.value());
            return new UserState(
                    row.revision(),
                    user.disabled() ? "user " + name + " is disabled" : null,
                    parse(name, user.hashes()),
                    parse(name, user.previousHashes()),
                    user.overlapEndMillis(),
                    Set.copyOf(user.groups()),
                    user.rules(),
                    RuleSet.compile("user " + name, user.rules()),
                    user.attributes());
        } catch (AclException | PasswordFileException | IllegalArgumentException e) {
            LOG.error("cannot read user {}: {}; remove it and add it again", name, e.getMessage());
            return empty(row.revision(), "user " + name + " cannot be read");
        }
    }

    private @Nullable User parse(String name, List<String> hashes) throws PasswordFileException {
        if (password != null && password.texts().equals(hashes)) {
            return password;
        }
        if (previous != null && previous.texts().equals(hashes)) {
            return previous;
        }
        return hashes.isEmpty() ? null : User.parse(name, hashes);
    }

    boolean exists() {
        return revision != 0;
    }

    boolean hasPermissionsOf(UserState other) {
        return groups.equals(other.groups)
                && specs.equals(other.specs)
                && attributes.equals(other.attributes);
    }
}
