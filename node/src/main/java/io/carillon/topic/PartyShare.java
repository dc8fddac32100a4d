package io.carillon.topic;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The members of one party of this node. Changed by the writer, read by any thread. */
final class PartyShare implements Share {
    private final int party;
    private final Members members;
    private volatile int connected;
    private final Set<Subscriber> stalled = new HashSet<>(0);
    private volatile int stalledCount;

    PartyShare(int party, Members members) {
        this.party = party;
        this.members = members;
    }

    boolean isOf(int candidate) {
        return party == candidate;
    }

    Members members() {
        return members;
    }

    void setStalled(Subscriber member, boolean is) {
        if (is) {
            stalled.add(member);
        } else {
            stalled.remove(member);
        }
        stalledCount = stalled.size();
    }

    /** A member has come, gone, connected or disconnected. */
    void countConnected(int change) {
        int before = connected; // the writer alone writes
        connected = before + change;
    }

    @Override
    public int weight(Availability wanted) {
        // A transient session ends with its connection.
        int count =
                wanted != Availability.ANY && party != DeliveryLoops.TRANSIENTS
                        ? connected
                        : members.size();
        return wanted == Availability.READY ? Math.max(0, count - stalledCount) : count;
    }

    @Override
    public @Nullable Target take(Availability wanted, @Nullable Subscriber exclude) {
        return members.pick(exclude, wanted);
    }
}
