package io.carillon.net.sn;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/**
 * The counters of a node's gateways. Any thread.
 *
 * @param received datagrams, whatever was in them
 * @param sent datagrams
 * @param resent packets sent again, as no answer came
 * @param malformed datagrams without a packet of MQTT-SN
 * @param strangers packets of who is not connected
 * @param overRate datagrams that came too fast from one address
 * @param notTaken datagrams that the system's socket did not take
 * @param displaced topic ids that went for others, as a client had too many
 * @param dropped messages that a client did not get: it had no room for more, or refused them
 * @param clients that are known now, asleep or not
 * @param asleep those that sleep now
 */
public record SnCounts(
        LongAdder received,
        LongAdder sent,
        LongAdder resent,
        LongAdder malformed,
        LongAdder strangers,
        LongAdder overRate,
        LongAdder notTaken,
        LongAdder displaced,
        LongAdder dropped,
        AtomicInteger clients,
        AtomicInteger asleep) {

    public SnCounts() {
        this(
                new LongAdder(),
                new LongAdder(),
                new LongAdder(),
                new LongAdder(),
                new LongAdder(),
                new LongAdder(),
                new LongAdder(),
                new LongAdder(),
                new LongAdder(),
                new AtomicInteger(),
                new AtomicInteger());
    }
}
