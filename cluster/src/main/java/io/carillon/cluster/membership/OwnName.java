package io.carillon.cluster.membership;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits until the name by which the others are to find this node can be looked up: a name service
 * may learn of a host some seconds after its start, and Hazelcast asks once.
 *
 * @param pauseMillis between two look-ups
 * @param lookupsMax after which it is given up
 */
record OwnName(Lookup lookup, long pauseMillis, int lookupsMax) {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.cluster.membership");

    /** For half a minute. */
    static final OwnName SYSTEM = new OwnName(InetAddress::getByName, 500, 60);

    /** Looks up a host; blocks. */
    interface Lookup {
        InetAddress find(String host) throws UnknownHostException;
    }

    /**
     * Blocks until then.
     *
     * @throws JoinFailed if the name stays unknown
     */
    void await(HostPort address) throws JoinFailed {
        for (int lookups = 1; ; lookups++) {
            try {
                lookup.find(address.host());
                return;
            } catch (UnknownHostException e) {
                if (lookups >= lookupsMax) {
                    throw new JoinFailed(
                            "cannot resolve this node's advertised address "
                                    + address
                                    + ": correct cluster.publicAddress (or cluster.bind if that is unset), or add the name to DNS",
                            e);
                }
                if (lookups == 1) {
                    LOG.warn(
                            "cannot resolve this node's advertised address {} yet; retrying for {} s",
                            address,
                            pauseMillis * lookupsMax / 1_000);
                }
                pause();
            }
        }
    }

    private void pause() throws JoinFailed {
        try {
            // Nobody counts down: this is a wait that an interrupt ends.
            new CountDownLatch(1).await(pauseMillis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new JoinFailed("interrupted while resolving this node's address", e);
        }
    }
}
