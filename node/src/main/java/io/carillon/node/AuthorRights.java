package io.carillon.node;

import io.carillon.admission.PublishCheck;
import io.carillon.admission.PublishEntry;
import io.carillon.auth.Identity;
import io.carillon.auth.stored.AuthorPermissions;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.record.Author;
import io.carillon.shard.api.PublishRights;
import io.carillon.shard.api.QueueKind;
import java.util.concurrent.CompletableFuture;

/** Applies the ACL to due wills, due delayed messages and retained messages. */
record AuthorRights(AuthorPermissions permissions) implements PublishRights {
    @Override
    public boolean mayPublish(Author author, Topic topic, QoS qos, boolean retain) {
        return isExempt(author) || permissions.mayPublishWill(identity(author), topic, qos, retain);
    }

    @Override
    public CompletableFuture<Boolean> mayRetain(Author author, Topic topic, QoS qos) {
        return isExempt(author)
                ? CompletableFuture.completedFuture(true)
                : permissions.mayRetain(identity(author), topic, qos);
    }

    @Override
    public boolean allowsAll() {
        return permissions.isUnrestricted();
    }

    private boolean isExempt(Author author) {
        PublishEntry entered =
                QueueKind.reservedFor(author.clientId()) == QueueKind.BRIDGE
                        ? PublishEntry.BRIDGE
                        : PublishEntry.CLIENT;
        return allowsAll() || !entered.requires(PublishCheck.ACL);
    }

    private static Identity identity(Author author) {
        return Identity.absent(
                author.clientId(), author.principal().userName(), author.principal().groups());
    }
}
