package io.carillon.storage.overlay;

import io.carillon.storage.Cursor;
import io.carillon.storage.StorageException;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * Merges a cursor of the underlying store with a space's pending changes.
 *
 * <p>In the direction of the last move, {@code point} is the next pending key and {@code stored}
 * the next stored key, counting the current position. The cursor is on the nearer of the two.
 */
final class OverlayCursor implements Cursor {

    private enum Position {
        NOWHERE,
        ON_POINT,
        ON_STORED
    }

    private final Cursor below;
    private final Pending pending;
    private final NavigableMap<byte[], Pending.Point> points;
    private Map.@Nullable Entry<byte[], Pending.Point> point;

    /** The underlying cursor's key, or null if it is not on a key. */
    private byte @Nullable [] stored;

    private boolean forward = true;
    private Position standing = Position.NOWHERE;
    private boolean closed;

    OverlayCursor(Cursor below, Pending pending, byte[] from, byte[] to) {
        this.below = below;
        this.pending = pending;
        this.points = pending.points().subMap(from.clone(), true, to.clone(), false);
        pending.cursorOpened();
    }

    @Override
    public boolean seek(byte[] key) {
        checkOpen();
        forward = true;
        point = points.ceilingEntry(key);
        arrive(below.seek(key));
        return settle();
    }

    @Override
    public boolean seekBack(byte[] key) {
        checkOpen();
        forward = false;
        point = points.floorEntry(key);
        arrive(below.seekBack(key));
        return settle();
    }

    @Override
    public boolean next() {
        return move(true);
    }

    @Override
    public boolean previous() {
        return move(false);
    }

    @Override
    public byte[] key() {
        return here().clone();
    }

    @Override
    public byte[] value() {
        here();
        byte[] value =
                standing == Position.ON_POINT && point != null ? point.getValue().value() : null;
        return value == null ? below.value() : value.clone();
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            pending.cursorClosed();
            below.close();
        }
    }

    private boolean move(boolean onward) {
        byte[] here = here();
        if (forward != onward) {
            forward = onward;
            arrive(onward ? below.seek(here) : below.seekBack(here));
            stepPoint(here);
        } else if (standing == Position.ON_POINT) {
            stepPoint(here);
        }
        if (stored != null && Arrays.equals(stored, here)) {
            stepStored();
        }
        return settle();
    }

    /** Skips deleted keys, and moves to the nearer of the pending and the stored key. */
    private boolean settle() {
        while (true) {
            leaveRanges();
            byte[] storedKey = stored;
            Map.Entry<byte[], Pending.Point> candidate = point;
            if (candidate == null) {
                return stand(storedKey == null ? Position.NOWHERE : Position.ON_STORED);
            }
            int order = storedKey == null ? -1 : compare(candidate.getKey(), storedKey);
            if (order > 0) {
                return stand(Position.ON_STORED);
            }
            if (candidate.getValue().value() != null) {
                return stand(Position.ON_POINT);
            }
            stepPoint(candidate.getKey());
            if (order == 0) {
                stepStored();
            }
        }
    }

    /** Moves the underlying cursor past deleted ranges. */
    private void leaveRanges() {
        byte[] key = stored;
        while (key != null) {
            Pending.Range range = pending.rangeOver(key);
            if (range == null) {
                return;
            }
            if (forward) {
                arrive(below.seek(range.to()));
            } else {
                arrive(below.seekBack(range.from()));
                if (stored != null && Arrays.equals(stored, range.from())) {
                    stepStored();
                }
            }
            key = stored;
        }
    }

    private void stepPoint(byte[] from) {
        point = forward ? points.higherEntry(from) : points.lowerEntry(from);
    }

    private void stepStored() {
        arrive(forward ? below.next() : below.previous());
    }

    private void arrive(boolean found) {
        stored = found ? below.key() : null;
    }

    private boolean stand(Position where) {
        standing = where;
        return where != Position.NOWHERE;
    }

    private int compare(byte[] a, byte[] b) {
        return forward ? Arrays.compareUnsigned(a, b) : Arrays.compareUnsigned(b, a);
    }

    private byte[] here() {
        checkOpen();
        byte[] key =
                switch (standing) {
                    case NOWHERE -> null;
                    case ON_POINT -> point == null ? null : point.getKey();
                    case ON_STORED -> stored;
                };
        if (key == null) {
            throw new NoSuchElementException("the cursor is not positioned on a key");
        }
        return key;
    }

    private void checkOpen() {
        if (closed) {
            throw new StorageException("the cursor or its store is closed", null);
        }
    }
}
