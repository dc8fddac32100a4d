package io.carillon.cluster.replication.raft.group;

import org.jspecify.annotations.Nullable;

/** The content of an entry in a group's log. */
public sealed interface Operation {

    /** A leader's first entry: once it is applied, so is all before it. */
    record NewTerm() implements Operation {
        public static final NewTerm INSTANCE = new NewTerm();
    }

    /**
     * The last entry that counts: the state as it is now is what the next generation begins with.
     */
    record Seal(GroupConfiguration next) implements Operation {}

    /**
     * The changes of a turn's records: a handle, whose bytes may be on the disk only. On the
     * shard's loop.
     */
    final class Records implements Operation {
        private final int sizeBytes;
        private byte @Nullable [] payload;
        private @Nullable PendingChanges pending;

        private Records(
                int sizeBytes, byte @Nullable [] payload, @Nullable PendingChanges pending) {
            this.sizeBytes = sizeBytes;
            this.payload = payload;
            this.pending = pending;
        }

        /** Records that this node appends, with what they change. */
        public static Records appended(byte[] payload, PendingChanges pending) {
            return new Records(payload.length, payload, pending);
        }

        public static Records received(byte[] payload) {
            return new Records(payload.length, payload, null);
        }

        /** Records that are read when they are needed. */
        static Records stored(int sizeBytes) {
            return new Records(sizeBytes, null, null);
        }

        public int sizeBytes() {
            return sizeBytes;
        }

        /** Null if it has to be read from the disk. */
        public byte @Nullable [] payload() {
            return payload;
        }

        public void dropPayload() {
            payload = null;
        }

        /** The changes before they were bytes, if this node appended them and leads since. */
        public @Nullable PendingChanges pending() {
            return pending;
        }

        public void forgetPending() {
            pending = null;
        }
    }
}
