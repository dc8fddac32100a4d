package io.carillon.net.subscribe;

import io.carillon.loop.OnEventLoop;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Unsubscribe;
import io.carillon.session.SessionCommand.Detach;
import io.carillon.session.SubscribeCommand;
import io.carillon.shard.api.SessionState;
import org.jspecify.annotations.Nullable;

/** The way from a connection to its session: here, or in a shard. */
@OnEventLoop
public sealed interface SessionLink permits TransientLink, DurableLink {
    /** SUBSCRIBE of the client. */
    void fromClient(SubscribeCommand command);

    void unsubscribe(Unsubscribe packet);

    /** PUBACK, PUBREC, PUBREL or PUBCOMP of the client. */
    void answer(Packet packet);

    /** How a session stands that is here; null if it is elsewhere. */
    @Nullable SessionState state(Message like);

    /** The client has re-authenticated with other permissions. */
    void permissionsChanged();

    /** No more packets in this turn. */
    void turnEnded();

    /** The client takes packets again. */
    void writable();

    /** The connection is closed; called once. */
    void ended(Detach end);
}
