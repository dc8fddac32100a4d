package io.carillon.cluster.replication.raft.message;

import java.util.ArrayList;
import java.util.List;

/**
 * Frames of a generation that came before this node had begun it: who leads there asks for votes as
 * soon as it has begun, and again only after an election timeout. Votes are small; larger frames
 * are sent again. For one thread at a time.
 */
public final class EarlyFrames {
    private static final int COUNT_MAX = 16;
    private static final int BYTES_MAX = 1_024;

    private final List<byte[]> frames = new ArrayList<>();
    private long generation;

    /** Keeps the last ones of one generation. */
    public void keep(long ofGeneration, byte[] frame) {
        if (ofGeneration != generation) {
            frames.clear();
            generation = ofGeneration;
        }
        if (frame.length <= BYTES_MAX) {
            if (frames.size() == COUNT_MAX) {
                frames.removeFirst();
            }
            frames.add(frame);
        }
    }

    /** Those of that generation; none is kept any more. */
    public List<byte[]> take(long ofGeneration) {
        List<byte[]> taken = ofGeneration == generation ? List.copyOf(frames) : List.of();
        frames.clear();
        return taken;
    }
}
