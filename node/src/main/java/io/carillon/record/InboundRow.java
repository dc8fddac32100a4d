package io.carillon.record;

import java.util.List;

/**
 * A QoS 2 message that a client sends, until PUBREL.
 *
 * @param number what its session calls it
 * @param picks where it goes for shared subscriptions
 */
public record InboundRow(long number, List<SelectedMember> picks) {
    public InboundRow {
        picks = List.copyOf(picks);
    }
}
