package io.carillon.simulation;

import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/** Simulated nodes, numbered from 0, for tests that script their own clients and faults. */
public interface Testbed {
    int SHARDS = NodeSettings.SHARDS;

    static Testbed start(long seed, NodeSetup setup) {
        return setup.shards().isClustered()
                ? new ClusterTestbed(seed, setup)
                : new StandaloneTestbed(seed, setup);
    }

    InstantSource clock();

    int size();

    /** Null while the node is down; a new object after each start. */
    @Nullable Serving node(int number);

    /** The node that leads a shard, or -1. */
    int leaderOf(int shard);

    /** Whether all nodes that run accept clients. */
    boolean isReady();

    /** Runs the loops, moves the network and the disks by one hop, and advances the clock. */
    void step(long millis);

    /** Holds back what one node sends to another, until a node crashes. */
    void cut(int from, int to);

    /** Kills a node, which loses unsynced writes. */
    void crash(int number);

    void restart(int number);

    /** Starts a planned leader change. */
    void transfer(int shard, int to);

    /** Tasks that threw, and replicas that diverged. */
    long failures();
}
