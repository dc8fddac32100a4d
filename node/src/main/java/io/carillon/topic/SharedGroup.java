package io.carillon.topic;

import io.carillon.mqtt.packet.TopicFilter;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The members of one shared subscription: each message goes to one of them. A match holds the group
 * and not its members, so that joining and leaving spoils no cached match.
 *
 * <p>Members change inside the trie's writer lock; any thread may pick.
 */
public abstract sealed class SharedGroup permits Members, ClusterSharedGroup {
    private final TopicFilter filter;

    SharedGroup(TopicFilter filter) {
        this.filter = filter;
    }

    /** The shared filter, {@code $share/GROUP/} included. */
    public final TopicFilter filter() {
        return filter;
    }

    /**
     * The member whose turn it is: the next that is connected and not stalled, or else connected,
     * or else an offline one, with room if possible. A stand-in may be picked, for one of the
     * members that it stands for.
     *
     * @param exclude the member that had the message before and could not take it, or null
     * @return null if there is no other member
     */
    public final @Nullable Target pick(@Nullable Subscriber exclude) {
        Target member = pick(exclude, Availability.READY);
        if (member == null) {
            member = pick(exclude, Availability.CONNECTED);
        }
        if (member == null) {
            member = pick(exclude, Availability.NOT_FULL);
        }
        return member == null ? pick(exclude, Availability.ANY) : member;
    }

    abstract @Nullable Target pick(@Nullable Subscriber exclude, Availability wanted);

    abstract boolean hasReadyMember();

    final boolean hasBusyMember() {
        boolean[] found = {false};
        forEach(member -> found[0] |= member.subscriber().busy());
        return found[0];
    }

    /** A member at that delivery loop, or of its party; one that is connected, or else any. */
    abstract @Nullable Target pickAt(int deliveryLoop);

    /** Hands over each member, and each stand-in. */
    public abstract void forEach(Consumer<Target> action);

    /** Adds a member; returns the target it had before, or null. For the writer. */
    abstract @Nullable Target join(Target target);

    /** Removes a member; returns false if it is none. For the writer. */
    abstract boolean leave(Subscriber subscriber);

    abstract boolean isEmpty();

    @Override
    public final String toString() {
        return filter.toString();
    }
}
