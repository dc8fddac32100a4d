package io.carillon.record;

import java.util.List;

/**
 * The stored state of a QoS 2 message from a client, kept until its PUBREL.
 *
 * @param number its sequence number in the session
 * @param picks the members chosen for shared subscriptions
 * @param fromBackup true if the row was restored, so the client may have completed the exchange
 *     since
 * @param fingerprint tells a retransmission from a new message with the same packet identifier; 0
 *     if unknown
 */
public record InboundRow(
        long number, List<SelectedMember> picks, boolean fromBackup, long fingerprint) {
    public InboundRow(long number, List<SelectedMember> picks) {
        this(number, picks, false, 0);
    }

    public InboundRow {
        picks = List.copyOf(picks);
    }
}
