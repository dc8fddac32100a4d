package io.carillon.shard.api;

import io.carillon.cluster.NodeId;
import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.ReasonCode;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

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

    /**
     * Has the connection's node publish an earlier connection's will. Precedes {@link #attached}.
     */
    default void relay(WillCopy will) {}

    /** The client's Maximum Packet Size, as far as it is known. Any thread. */
    default int packetBytesMax() {
        return Integer.MAX_VALUE;
    }

    /** True if the connection is on another node than the shard. */
    default boolean isRemote() {
        return node() != null;
    }

    /** The connection's node; null if it is the shard's. */
    default @Nullable NodeId node() {
        return null;
    }

    /** The connection's {@link AttachRequest#caller}; 0 if it is unknown. Any thread. */
    default long caller() {
        return 0;
    }

    /**
     * Asks the connection for its client's state; false if it cannot be asked. The response comes
     * on any thread, or never if a link fails.
     */
    default boolean probe(Consumer<Liveness> response) {
        return false;
    }

    /**
     * False if the client has closed its socket, so a rejection would not make it retry. Any
     * thread.
     */
    default boolean canRetry() {
        return true;
    }

    /**
     * False if the connection is known to be closed and has no packets left to process. Any thread.
     */
    default boolean isOpen() {
        return true;
    }
}
