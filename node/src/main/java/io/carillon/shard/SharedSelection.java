package io.carillon.shard;

import io.carillon.record.SelectedMember;
import io.carillon.topic.Target;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Who gets a message of each shared subscription, chosen before it is routed: where they are is
 * stored with the message's number, so that it goes there again if it is routed again. Immutable.
 */
public record SharedSelection(List<One> each) {
    /** Nobody of any. */
    public static final SharedSelection NONE = new SharedSelection(List.of());

    public SharedSelection {
        each = List.copyOf(each);
    }

    /**
     * One shared subscription's.
     *
     * @param target the member, or the one that stands in for it; null if only its place is known:
     *     the message may have been routed before
     */
    public record One(SelectedMember selected, @Nullable Target target) {}

    /** What was chosen before, and stored. */
    static SharedSelection again(List<SelectedMember> picks) {
        return picks.isEmpty()
                ? NONE
                : new SharedSelection(
                        picks.stream().map(selected -> new One(selected, null)).toList());
    }

    /** True if it is one that was stored before. */
    boolean isAgain() {
        return each.stream().anyMatch(one -> one.target() == null);
    }

    public boolean isEmpty() {
        return each.isEmpty();
    }

    /** What is stored. */
    List<SelectedMember> picks() {
        return each.stream().map(One::selected).toList();
    }

    /** True if it says where a message of this shared subscription goes. */
    public boolean has(String sharedFilter) {
        return each.stream().anyMatch(one -> one.selected().sharedFilter().equals(sharedFilter));
    }
}
