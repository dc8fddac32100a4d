package io.carillon.auth.stored;

import io.carillon.auth.AccountCheck;
import io.carillon.auth.Identity;
import io.carillon.auth.acl.StoredRules;
import io.carillon.auth.password.KnownPassword;
import io.carillon.auth.password.User;
import io.carillon.metadata.MetadataRow;
import io.carillon.metadata.MetadataTable;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The accounts and rules as they would be after writes that are not committed. */
public final class ProposedChange implements AccountCheck {
    private final StoredAccess current;
    private final AccessPolicy policy;
    private final Map<String, UserAccount> users = new LinkedHashMap<>();
    private boolean global;

    public ProposedChange(StoredAccess current) {
        this.current = current;
        policy = current.policy().copy();
    }

    /** A null value deletes the row. */
    public void add(String table, String key, byte @Nullable [] value) {
        if (table.equals(AccessTables.USERS.name())) {
            users.put(
                    key,
                    new UserAccount(
                            key,
                            value == null
                                    ? UserState.ABSENT
                                    : UserState.ABSENT.next(key, new MetadataRow(key, value, 1)),
                            current.networks()));
            if (value != null
                    && policy.isOpenUntilFirstPassword()
                    && !StoredUser.decode(value).hashes().isEmpty()) {
                add(AccessTables.ACCESS.name(), AccessTables.DECOY, AccessTables.marker());
            }
        } else {
            policy.apply(MetadataTable.global(table), key, value);
            global = true;
        }
    }

    public StoredRules rules() {
        return policy;
    }

    /** Whether the change can affect clients other than those of {@link #users}. */
    public boolean isGlobal() {
        return global;
    }

    public Set<String> users() {
        return users.keySet();
    }

    public boolean concerns(@Nullable String user) {
        return global || users.containsKey(user);
    }

    public Identity apply(Identity client) {
        UserAccount user = users.get(client.userName());
        return user == null ? client : client.withAccount(user);
    }

    @Override
    public CompletableFuture<Identity> attach(Identity identity) {
        return current.lookUp(identity).thenApply(this::apply);
    }

    @Override
    public @Nullable String whyDenied(Identity identity) {
        return policy.whyDenied(identity);
    }

    @Override
    public boolean hasPassword(Identity identity) {
        return removes(identity)
                ? current.listenerFileOf(identity.userName()).isPresent()
                : current.hasPassword(identity);
    }

    @Override
    public boolean isRevoked(Identity identity) {
        return policy.isRevoked(identity.userName());
    }

    private boolean removes(Identity client) {
        UserAccount user = users.get(client.userName());
        return user != null && !user.state().exists();
    }

    /** Why the credentials of a connected client would be withdrawn, or null. */
    public @Nullable String whyWithdrawn(Identity client) {
        UserAccount user = users.get(client.userName());
        User next =
                user == null || user.state().previous() != null ? null : user.state().password();
        if (next != null
                && client.proof() instanceof KnownPassword known
                && !next.texts().contains(known.hash())) {
            return "the password changes";
        }
        return removes(client) ? "the user is removed" : null;
    }
}
