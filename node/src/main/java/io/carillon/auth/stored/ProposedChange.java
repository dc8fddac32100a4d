package io.carillon.auth.stored;

import io.carillon.auth.Authorizer;
import io.carillon.auth.GrantedTopics;
import io.carillon.auth.Identity;
import io.carillon.auth.acl.ListenerAcls;
import io.carillon.auth.password.KnownPassword;
import io.carillon.auth.password.User;
import io.carillon.metadata.MetadataRow;
import io.carillon.metadata.MetadataTable;
import org.jspecify.annotations.Nullable;

/** What clients would be permitted after a write that is not committed. */
public final class ProposedChange {
    private final AccessPolicy policy;
    private final Authorizer authorizer;
    private final @Nullable UserAccount user;

    /** A null value deletes the row. */
    public ProposedChange(
            AccessPolicy current,
            ListenerAcls files,
            String table,
            String key,
            byte @Nullable [] value) {
        if (table.equals(AccessTables.USERS.name())) {
            policy = current;
            user =
                    new UserAccount(
                            key,
                            value == null
                                    ? UserState.empty(0, "the user is removed")
                                    : UserState.ABSENT.next(key, new MetadataRow(key, value, 1)));
        } else {
            policy = current.copy();
            policy.apply(MetadataTable.global(table), key, value);
            user = null;
        }
        authorizer = new GrantedTopics(files.with(policy));
    }

    public boolean concerns(Identity client) {
        return user == null || user.name.equals(client.userName());
    }

    /** A concerned client after the change. */
    public Identity apply(Identity client) {
        return user == null ? client : client.withAccount(user);
    }

    /** Why a concerned client would be disconnected, or null. */
    public @Nullable String whyDisconnected(Identity client) {
        User next =
                user == null || user.state().previous() != null ? null : user.state().password();
        if (next != null
                && client.proof() instanceof KnownPassword known
                && !next.texts().contains(known.hash())) {
            return "the password changes";
        }
        return policy.whyDenied(apply(client));
    }

    public Authorizer authorizer() {
        return authorizer;
    }
}
