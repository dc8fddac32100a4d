package io.carillon.simulation.random.history;

import io.carillon.simulation.world.SimNode;
import java.util.stream.Stream;

/** The connection on which a message was first sent. */
public interface Origin {
    String clientId();

    SimNode node();

    /** The wills of the client's earlier connections that may have been published since then. */
    Stream<Published> willsSince(long millis);

    /** False if the client itself put a packet of that time at risk, as by resetting its socket. */
    boolean isDependable(long sentAt);

    /** When the broker had handled a packet that was sent then; never if it may have been lost. */
    long handledBy(long sentAt);
}
