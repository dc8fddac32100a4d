package io.carillon.auth.stored;

import io.carillon.auth.Identity;
import io.carillon.auth.acl.ListenerAcls;
import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import java.util.concurrent.CompletableFuture;

/** Authorizes wills and retained messages, whose authors may be offline. */
@AnyThread
public record AuthorPermissions(StoredAccess stored, ListenerAcls acls) {
    /** Whether no rule could deny anything. */
    public boolean isUnrestricted() {
        return acls.files().isEmpty()
                && !stored.policy().restricts()
                && !stored.has(AccessTables.HAS_USER_RULES);
    }

    /**
     * Never reads the store. If the author's user is not in memory it might allow the topic, so
     * only deny rules count; the connection has checked the will when it closed.
     */
    public boolean mayPublishWill(Identity author, Topic topic, QoS qos, boolean retain) {
        String name = author.userName();
        if (name == null || !stored.hasUsers()) {
            return acls.mayPublishAtAnyListener(author, topic, qos, retain);
        }
        UserAccount account = stored.cachedAccount(name);
        return account.readAt == 0
                ? !acls.deniesPublishEverywhere(author, topic, qos, retain)
                : acls.mayPublishAtAnyListener(author.withAccount(account), topic, qos, retain);
    }

    /** Reads the author's stored user only if it could change the result. */
    public CompletableFuture<Boolean> mayRetain(Identity author, Topic topic, QoS qos) {
        boolean allowed = acls.mayPublishAtAnyListener(author, topic, qos, true);
        String name = author.userName();
        if (name == null
                || !stored.hasUsers()
                || (allowed && !stored.has(AccessTables.HAS_USER_RULES))) {
            return CompletableFuture.completedFuture(allowed);
        }
        return stored.account(name)
                .thenApply(
                        account ->
                                acls.mayPublishAtAnyListener(
                                        author.withAccount(account), topic, qos, true));
    }
}
