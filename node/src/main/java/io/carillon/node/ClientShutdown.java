package io.carillon.node;

import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.net.ConnectionFactory;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.Future;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends all clients away when the node stops: a part of them every tenth of a second, so that they
 * do not all come to another node at once, and fast enough to be through in half of the time for
 * stopping.
 */
final class ClientShutdown implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.node");
    private static final long STEP_MILLIS = 100;
    private static final int STEP_CONNECTIONS_MIN = 500;

    /** In a cluster, each disconnect costs the other nodes a will and a reconnect. */
    private static final int CLUSTER_STEP_CONNECTIONS_MIN = 40;

    private final ConnectionFactory connections;
    private final EventLoopGroup loops;
    private final long stepsMax;
    private int stepMin = STEP_CONNECTIONS_MIN;

    /**
     * A departure that is yet to begin.
     *
     * @param timeoutMillis half of it is for telling clients; what is left then is cut off
     */
    ClientShutdown(ConnectionFactory connections, EventLoopGroup loops, long timeoutMillis) {
        this.connections = connections;
        this.loops = loops;
        this.stepsMax = Math.max(1, timeoutMillis / 2 / STEP_MILLIS);
    }

    /** Runs the handover of shards, then lowers the pace as far as the remaining time allows. */
    void paceAfter(Runnable handover, long budgetMillis) {
        long start = System.nanoTime();
        handover.run();
        long millisLeft = budgetMillis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
        // A quarter of the budget stays for leaving the cluster and closing the store.
        long paceMillis = (millisLeft - budgetMillis / 4) * 3 / 4;
        long steps = Math.max(1, Math.min(stepsMax * 3 / 4, paceMillis / STEP_MILLIS));
        stepMin =
                Math.clamp(
                        Math.ceilDiv(connections.openConnections(), steps),
                        CLUSTER_STEP_CONNECTIONS_MIN,
                        STEP_CONNECTIONS_MIN);
    }

    /** Returns once all clients are gone, or half of the time is over. */
    @Override
    public void close() {
        int clients = connections.openConnections();
        if (clients == 0) {
            return;
        }
        int atOnce = Math.max(stepMin, Math.ceilDiv(clients, (int) stepsMax));
        LOG.info("disconnecting {} clients, {} every {} ms", clients, atOnce, STEP_MILLIS);
        CountDownLatch gone = new CountDownLatch(1);
        Future<?> steps =
                loops.scheduleAtFixedRate(
                        () -> step(atOnce, gone), 0, STEP_MILLIS, TimeUnit.MILLISECONDS);
        try {
            if (!gone.await(stepsMax * STEP_MILLIS, TimeUnit.MILLISECONDS)) {
                LOG.warn("{} clients did not disconnect in time", connections.openConnections());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        steps.cancel(false);
    }

    private void step(int atOnce, CountDownLatch gone) {
        if (connections.openConnections() == 0) {
            gone.countDown();
        } else {
            connections.close(
                    atOnce, ReasonCode.SERVER_SHUTTING_DOWN, "the broker is shutting down");
        }
    }
}
