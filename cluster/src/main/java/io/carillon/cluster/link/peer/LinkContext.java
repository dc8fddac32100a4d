package io.carillon.cluster.link.peer;

import io.carillon.cluster.link.frame.LinkIdentity;
import io.carillon.cluster.link.frame.LinkSettings;
import io.carillon.cluster.link.frame.PeerConnection;
import io.carillon.cluster.link.frame.Versions;
import io.carillon.loop.Loop;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;

/**
 * The dependencies that all links of a node share.
 *
 * @param numbers the source of series and attempt numbers
 * @param pulseNow the current payload of heartbeats
 */
public record LinkContext(
        Loop loop,
        PeerConnection.Dialer dialer,
        LinkIdentity self,
        Versions versions,
        LinkSettings settings,
        PeerListener listener,
        RandomGenerator random,
        Handshake handshake,
        RefusalLog refusals,
        AtomicLong numbers,
        AtomicReference<HeartbeatPayload> pulseNow) {

    public HeartbeatPayload pulse() {
        return pulseNow.get();
    }

    /** Runs the task on the links' loop, unless that has stopped. Any thread. */
    public void post(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            // The node is stopping, and its links are closed.
        }
    }
}
