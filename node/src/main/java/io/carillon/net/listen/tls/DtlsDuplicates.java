package io.carillon.net.listen.tls;

import io.carillon.loop.OnEventLoop;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Filters out what a session has already received. The JDK has no replay window (RFC 6347,
 * 4.1.2.6), and it discards handshake fragments that overlap earlier ones, as OpenSSL's
 * retransmissions do.
 */
@OnEventLoop
final class DtlsDuplicates {
    private static final int MESSAGES_MAX = 8;
    private static final int MESSAGE_BYTES_MAX = 32 << 10;

    /** The bytes received of each handshake message, by its sequence number. */
    private final Map<Integer, BitSet> received = new HashMap<>();

    private long highest;

    /** Bit n is set if record {@code highest - n} was delivered. */
    private long window;

    /** The parts of an unencrypted handshake record that are new, each as a record. */
    List<DtlsRecord> newParts(DtlsRecord record) {
        List<DtlsRecord> parts = new ArrayList<>(1);
        for (DtlsFragment fragment : DtlsFragment.of(record)) {
            if (fragment.sequence() >= MESSAGES_MAX
                    || fragment.messageLength() > MESSAGE_BYTES_MAX) {
                continue;
            }
            BitSet seen = received.computeIfAbsent(fragment.sequence(), _ -> new BitSet());
            int from = seen.nextClearBit(fragment.offset());
            while (from < fragment.end()) {
                int next = seen.nextSetBit(from);
                int to = next < 0 ? fragment.end() : Math.min(next, fragment.end());
                parts.add(record.with(record.number(), fragment.encode(from, to)));
                seen.set(from, to);
                from = seen.nextClearBit(to);
            }
        }
        return parts;
    }

    /** Notes an authenticated record; false if it is a replay or too old to tell. */
    boolean accept(long number) {
        received.clear(); // the handshake is over
        if (number > highest) {
            window = number - highest < Long.SIZE ? window << (number - highest) : 0;
            highest = number;
        }
        long age = highest - number;
        if (age >= Long.SIZE || (window >>> age & 1) != 0) {
            return false;
        }
        window |= 1L << age;
        return true;
    }
}
