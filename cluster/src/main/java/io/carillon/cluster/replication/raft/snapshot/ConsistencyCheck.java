package io.carillon.cluster.replication.raft.snapshot;

import io.carillon.cluster.replication.raft.adapter.GroupNode;
import io.carillon.cluster.replication.raft.group.GroupConfiguration;
import io.carillon.cluster.replication.raft.group.GroupMember;
import io.carillon.cluster.replication.raft.message.Message;
import io.carillon.cluster.replication.raft.message.Outbox;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Finds a copy of a shard that differs, whatever made it differ. Now and then the leader names an
 * entry; each replica makes a digest of its state as it is right behind that one, and tells it to
 * all others. Who differs from a majority knows by itself that its copy is the wrong one. On the
 * shard's loop.
 */
public final class ConsistencyCheck {
    private final GroupConfiguration generation;
    private final GroupNode node;
    private final Outbox outbox;
    private final Listener listener;
    private final Map<GroupMember, Long> digests = new HashMap<>();

    /** The entry that the digests belong to. */
    private long index;

    /** The replica's side of the check. */
    public interface Listener {

        /** Makes a digest of the state behind that entry, unless the replica is further already. */
        void digest(long index, LongConsumer done);

        /** All copies are the same. */
        void agreed();

        /** Copies differ, and no majority has the same. */
        void undecided();

        /** This copy is not what a majority has. */
        void differs(long index);
    }

    public ConsistencyCheck(
            GroupConfiguration generation, GroupNode node, Outbox outbox, Listener listener) {
        this.generation = generation;
        this.node = node;
        this.outbox = outbox;
        this.listener = listener;
    }

    /** The leader has all copies compared. */
    public void begin() {
        // No replica has applied more yet: the others hear of this before they hear that the entry
        // is committed.
        long last = node.lastIndex();
        tellOthers(new Message.Compare(node.term(), last));
        compare(last);
    }

    /** The leader names an entry. */
    public void take(Message.Compare compare) {
        if (compare.term() == node.term()) {
            compare(compare.index());
        }
    }

    /** Another replica has its digest. */
    public void take(GroupMember sender, Message.Digest digest) {
        put(sender, digest.index(), digest.digest());
    }

    private void compare(long at) {
        listener.digest(
                at,
                digest -> {
                    tellOthers(new Message.Digest(node.term(), at, digest));
                    put(node.self(), at, digest);
                });
    }

    private void put(GroupMember member, long at, long digest) {
        if (at < index) {
            return;
        }
        if (at > index) {
            index = at;
            digests.clear();
        }
        // While no entry comes, the next comparison is at the same one, and replaces the digests.
        boolean isNews = digests.put(member, digest) == null || member.equals(node.self());
        Long own = digests.get(node.self());
        if (own != null) {
            judge(own, isNews);
        }
    }

    private void judge(long own, boolean isNews) {
        long usual =
                digests.values().stream()
                        .filter(each -> count(each) >= generation.majority())
                        .findAny()
                        .orElse(own);
        boolean all = isNews && digests.size() == generation.voters().size();
        if (usual != own) {
            listener.differs(index);
        } else if (all && count(own) == digests.size()) {
            listener.agreed();
        } else if (all && count(own) < generation.majority()) {
            listener.undecided();
        }
    }

    private int count(long digest) {
        return Collections.frequency(digests.values(), digest);
    }

    private void tellOthers(Message message) {
        for (int slot = 0; slot < generation.voters().size(); slot++) {
            if (slot != node.self().number()) {
                outbox.addAlone(new GroupMember(slot), message);
            }
        }
    }
}
