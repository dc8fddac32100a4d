package io.carillon.cluster.interest;

import io.carillon.cluster.NodeId;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The map that all nodes share. Each node has a part of it, empty when the node starts, in which it
 * alone writes: what the owners that it speaks for want, in pages by hash. It may lag, and lose or
 * bring back pages: who reads it compares with the announcer afterwards. Called on the loop; never
 * blocks; stages may complete on any thread.
 */
public interface SharedPages {
    /** The most pages that a source has. */
    int PAGES = 1_024;

    /** The key of a page in a node's part. */
    record PageKey(InterestSource source, int number) {
        /** What a key counts for where writes are bounded in bytes. */
        static final int BYTES = 64;

        /** The key as text, the same on all nodes. */
        public String text() {
            return switch (source) {
                case InterestSource.OfNode of -> "node/" + of.node() + "/" + number;
                case InterestSource.OfShard of -> "shard/" + of.shard().number() + "/" + number;
            };
        }
    }

    /**
     * A page to be written.
     *
     * @param content null if there is nothing on it: its key is to go
     */
    record Page(PageKey key, byte @Nullable [] content) {}

    /**
     * Below feature level 3 pages are not compressed, and small sources are not written, because
     * Hazelcast's traffic may be plaintext despite TLS on the links.
     */
    default boolean allowsCompactPages() {
        return true;
    }

    /**
     * False once this node serves. Reads block while a member hangs, which must not delay a
     * failover.
     */
    default boolean isJoining() {
        return true;
    }

    /** Writes these pages of this node's part; there is one call under way at a time. */
    CompletionStage<Void> write(List<Page> pages);

    /** Reads a page of another node's part; null if there is none. */
    CompletionStage<byte @Nullable []> read(NodeId writer, PageKey key);
}
