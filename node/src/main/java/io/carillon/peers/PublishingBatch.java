package io.carillon.peers;

import io.carillon.bytes.FieldReader;
import io.carillon.bytes.FieldWriter;
import io.carillon.peers.PeerMessage.Publishing;
import io.carillon.peers.PeerMessage.Publishings;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes {@link Publishings} incrementally. A batch is self-contained, so losing one does not
 * affect the next. Not thread-safe.
 */
public final class PublishingBatch {
    private static final int FIRST_BYTES = 256;

    private final FieldWriter out;
    private final ReceiverClock clock;
    private @Nullable Publishing last;

    public PublishingBatch(int expectedBytes, ReceiverClock clock) {
        this.clock = clock;
        out = new FieldWriter(Math.max(FIRST_BYTES, expectedBytes)).putByte(PeerCodec.PUBLISHINGS);
    }

    public void add(Publishing publishing) {
        PublishingFields.put(out.putFlag(true), publishing, last, clock);
        last = publishing;
    }

    public int length() {
        return out.length();
    }

    /** Finishes the batch. Nothing may be added afterwards. */
    public byte[] toBytes() {
        return out.putFlag(false).toBytes();
    }

    static Publishings get(FieldReader in) {
        List<Publishing> all = new ArrayList<>();
        Publishing before = null;
        while (in.getFlag()) {
            before = PublishingFields.get(in, before);
            all.add(before);
        }
        return new Publishings(all);
    }
}
