package io.carillon.record;

import io.carillon.bytes.FieldReader;
import io.carillon.bytes.FieldWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * Where a shared subscription's message goes. It is stored with the message, so that a retry after
 * a crash picks its member at the same destination.
 */
public sealed interface SelectedMember {
    /** The filter, including the group's name. */
    String sharedFilter();

    /** A durable session of this shard. */
    record InShard(String sharedFilter, int shard) implements SelectedMember {}

    /** A transient session of one incarnation of a node, identified by its negative start ID. */
    record OnNode(String sharedFilter, long start) implements SelectedMember {}

    static void putAll(FieldWriter row, List<SelectedMember> picks) {
        row.putNumber(picks.size());
        for (SelectedMember selected : picks) {
            row.putText(selected.sharedFilter())
                    .putNumber(
                            switch (selected) {
                                case InShard(String _, int shard) -> shard;
                                case OnNode(String _, long start) -> start;
                            });
        }
    }

    static List<SelectedMember> getAll(FieldReader row) {
        int count = row.getCount();
        List<SelectedMember> picks = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            String filter = row.getText();
            long place = row.getNumber(Long.MIN_VALUE, Integer.MAX_VALUE);
            picks.add(place < 0 ? new OnNode(filter, place) : new InShard(filter, (int) place));
        }
        return picks;
    }
}
