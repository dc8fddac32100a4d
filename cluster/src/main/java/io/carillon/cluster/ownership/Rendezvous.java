package io.carillon.cluster.ownership;

import io.carillon.cluster.NodeId;
import java.nio.charset.StandardCharsets;

/**
 * Ranks nodes for a shard by rendezvous hashing. Each shard has its own order of the nodes, which
 * adding or removing a node does not disturb. Never change it: all releases must rank alike.
 */
final class Rendezvous {
    private static final long FNV_BASIS = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;
    private static final long GOLDEN = 0x9e3779b97f4a7c15L;

    private final long nodeHash;

    Rendezvous(NodeId node) {
        long hash = FNV_BASIS;
        for (byte each : node.name().getBytes(StandardCharsets.US_ASCII)) {
            hash = (hash ^ (each & 0xFF)) * FNV_PRIME;
        }
        nodeHash = mix(hash);
    }

    /** The node with the highest score ranks first for the shard. */
    long score(int shard) {
        return mix(nodeHash + shard * GOLDEN);
    }

    /** A finalizer in which each input bit affects all output bits. */
    private static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }
}
