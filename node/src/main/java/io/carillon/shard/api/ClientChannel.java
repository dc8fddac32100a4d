package io.carillon.shard.api;

import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.ReasonCode;
import java.util.List;

/**
 * A connection, as its shard sees it. The shard calls on its loop; the connection carries the calls
 * to its event loop, where they arrive in order. No call blocks or throws, also when the connection
 * is gone.
 */
public interface ClientChannel {
    /** The answer to an attach: the client is in. Comes before any {@link #send}. */
    void attached(Attached attached);

    /**
     * The answer to an attach: the client is not let in.
     *
     * <p>With {@code USE_ANOTHER_SERVER} it says that this node doesn't lead the shard; also later,
     * to a connection that was let in: nothing more comes from here, and it is to announce itself
     * to the next leader. Never on a node that stands alone.
     */
    void refused(ReasonCode reason, String cause);

    /** Packets of the durable session, in the order in which the client must see them. */
    void send(List<Packet> packets);

    /** Ends the connection with that reason; the shard has forgotten the attachment already. */
    void close(ReasonCode reason, String cause);

    /**
     * True while more waits to be written to the client than the limit allows. The connection sends
     * {@code SessionCommand.WRITABLE} when that ends. Any thread.
     */
    boolean congested();

    /**
     * Another leader has taken the connection over, and knows only what is durable: what follows is
     * from it. Never on a node that stands alone.
     */
    default void leaderChanged() {}

    /** Confirms {@code SessionCommand.Recheck.PAUSE}, in order with {@link #send}. */
    default void paused() {}

    /** True while a received message waits for its batch; closing routes it. Any thread. */
    default boolean holdsPublish() {
        return false;
    }

    /** True if this is a remote connection that attached with that {@code caller}. Any thread. */
    default boolean hasCaller(long caller) {
        return false;
    }

    /** False if the connection is known to be closed. Any thread. */
    default boolean isOpen() {
        return true;
    }
}
