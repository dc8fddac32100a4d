package io.carillon.record;

import java.util.List;

/**
 * A QoS 2 message that a client sends, until PUBREL.
 *
 * @param number what its session calls it
 * @param picks where it goes for shared subscriptions
 * @param fromBackup the client may have completed it since
 */
public record InboundRow(long number, List<SelectedMember> picks, boolean fromBackup) {
    public InboundRow(long number, List<SelectedMember> picks) {
        this(number, picks, false);
    }

    public InboundRow {
        picks = List.copyOf(picks);
    }
}
