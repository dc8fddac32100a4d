package io.carillon.cluster.replication.raft.replica;

import io.carillon.cluster.replication.ShardMachine;
import io.carillon.cluster.replication.raft.adapter.EarlyResends;
import io.carillon.cluster.replication.raft.adapter.ElectionTimer;
import io.carillon.cluster.replication.raft.adapter.GatedTransport;
import io.carillon.cluster.replication.raft.adapter.GroupNode;
import io.carillon.cluster.replication.raft.adapter.Heartbeats;
import io.carillon.cluster.replication.raft.adapter.LoopExecutor;
import io.carillon.cluster.replication.raft.adapter.ScaledClock;
import io.carillon.cluster.replication.raft.group.GroupConfiguration;
import io.carillon.cluster.replication.raft.group.GroupId;
import io.carillon.cluster.replication.raft.group.GroupMember;
import io.carillon.cluster.replication.raft.group.LeaderListener;
import io.carillon.cluster.replication.raft.group.RaftHost;
import io.carillon.cluster.replication.raft.group.RaftSettings;
import io.carillon.cluster.replication.raft.message.FrameFlusher;
import io.carillon.cluster.replication.raft.message.Frames;
import io.carillon.cluster.replication.raft.message.GroupOutbox;
import io.carillon.cluster.replication.raft.message.MessageFactory;
import io.carillon.cluster.replication.raft.message.MessageReader;
import io.carillon.cluster.replication.raft.message.MessageWriter;
import io.carillon.cluster.replication.raft.snapshot.Bandwidth;
import io.carillon.cluster.replication.raft.snapshot.SnapshotCatchUp;
import io.carillon.cluster.replication.raft.snapshot.SnapshotInstall;
import io.carillon.cluster.replication.raft.snapshot.SnapshotSend;
import io.carillon.cluster.replication.raft.snapshot.StateDigests;
import io.carillon.cluster.replication.raft.store.Applier;
import io.carillon.cluster.replication.raft.store.DiskSync;
import io.carillon.cluster.replication.raft.store.GroupKeys;
import io.carillon.cluster.replication.raft.store.GroupRows;
import io.carillon.cluster.replication.raft.store.PayloadCache;
import io.carillon.cluster.replication.raft.store.StoredRaftGroup;
import io.carillon.cluster.replication.raft.store.WriteGate;
import io.carillon.loop.Loop;
import io.carillon.storage.overlay.Overlay;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.persistence.RestoredRaftState;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Builds the parts of a replica. On the shard's loop. */
public record ReplicaParts<R>(
        GroupNode node,
        Appender<R> appender,
        Applier applier,
        WriteGate gate,
        GroupRows rows,
        PayloadCache heap,
        GroupOutbox outbox,
        Frames frames,
        MessageReceiver intake,
        SnapshotInstall install,
        SnapshotSend send,
        SnapshotCatchUp catchUp,
        LeadershipTransfer handover,
        ConfigurationSeal seal,
        LeadershipNotifier<R> leadership,
        ReplicaMaintenance upkeep,
        BackgroundHeartbeats keepAlive,
        Consumer<LongConsumer> digest,
        LongAdder diverged) {

    private static final long MILLIS_PER_SECOND = 1_000;

    /** The limit for messages that wait for a disk sync. Beyond it, the oldest is dropped. */
    private static final int HELD_MAX = 4_096;

    /** Creates the parts of a replica, given the replica's callbacks. */
    public interface Maker<R> {

        /**
         * @param touched called when something may change in this turn
         * @param broken called when an entry can't be applied
         * @param isVoid called with the leader's term when applied entries are not in the leader's
         *     log
         */
        ReplicaParts<R> make(
                Runnable touched, Consumer<RuntimeException> broken, IntConsumer isVoid);
    }

    public record Shared(
            RaftHost host,
            RaftSettings settings,
            DiskSync disk,
            Heartbeats beats,
            FrameFlusher departures,
            UncommittedBytes backlog,
            Bandwidth bandwidth,
            StateDigests digests,
            LongAdder diverged,
            BooleanSupplier avoidsLeadership,
            long start,
            boolean holdsBack) {}

    /**
     * @param stored the group's stored state, or null if it has none
     */
    public static <R> ReplicaParts<R> make(
            Shared shared,
            GroupId group,
            GroupConfiguration generation,
            int ownSlot,
            @Nullable StoredRaftGroup stored,
            Loop loop,
            ShardMachine<R> machine,
            Overlay overlay,
            LeaderListener listener,
            Runnable touched,
            Consumer<RuntimeException> broken,
            IntConsumer isVoid) {
        RaftHost host = shared.host();
        RaftSettings settings = shared.settings();
        InstantSource clock = host.clock();
        long seed = (host.seed() * 31 + group.hashCode()) * 31 + shared.start();
        double speed = (double) MILLIS_PER_SECOND / settings.timing().heartbeatMillis();

        WriteGate gate = new WriteGate(loop, host.store(), shared.disk(), clock, HELD_MAX, touched);
        GroupRows rows = new GroupRows(host.store(), new GroupKeys(group), gate::batch, generation);
        PayloadCache heap = new PayloadCache(settings.bounds().heapBytesPerShard());
        long applied = stored == null ? 0 : stored.applied();
        Applier applier =
                new Applier(
                        rows,
                        gate,
                        heap,
                        generation.voters().get(ownSlot),
                        applied,
                        stored == null ? null : stored.next(),
                        broken);

        RaftGroupMembersView members = members(generation);
        MessageFactory messages = new MessageFactory(group, members);
        Frames frames =
                new Frames(
                        generation,
                        new MessageWriter(settings.bounds().entryBytesMax(), rows),
                        new MessageReader(messages));
        GroupOutbox outbox =
                new GroupOutbox(group, generation, ownSlot, loop, shared.departures(), frames);

        ElectionTimer electionTimer =
                new ElectionTimer(
                        clock, settings.timing(), shared.avoidsLeadership(), new Random(~seed));
        LoopExecutor executor =
                new LoopExecutor(loop, shared.beats(), speed, electionTimer, touched);
        GroupNode[] made = new GroupNode[1];
        SnapshotCatchUp catchUp =
                new SnapshotCatchUp(
                        () -> Objects.requireNonNull(made[0]), rows, messages, clock, settings);
        GatedTransport transport =
                new GatedTransport(
                        outbox,
                        gate,
                        () -> Objects.requireNonNull(made[0]).lastIndex(),
                        executor::isHeartbeat,
                        new EarlyResends(clock, messages),
                        catchUp::replace,
                        electionTimer,
                        generation.number() == 1,
                        applier::isInstalling,
                        shared.holdsBack());
        RaftNode.RaftNodeBuilder builder =
                RaftNode.newBuilder()
                        .setGroupId(group)
                        .setConfig(
                                GroupNode.config(
                                        settings, stored == null ? 0 : stored.entries().size()))
                        .setTransport(transport)
                        .setStateMachine(applier)
                        .setStore(rows)
                        .setRandom(new Random(seed));
        if (stored == null) {
            builder.setLocalEndpoint(new GroupMember(ownSlot))
                    .setInitialGroupMembers(members.getMembers(), members.getVotingMembers());
        } else {
            rows.countStored(stored.entries());
            builder.setRestoredState(restored(stored, ownSlot, messages));
        }
        ScaledClock raftClock = new ScaledClock(clock, speed);
        GroupNode node = new GroupNode(builder, executor, raftClock, messages, electionTimer);
        made[0] = node;

        Appender<R> appender =
                new Appender<>(
                        group,
                        machine,
                        shared.backlog(),
                        overlay,
                        settings.bounds().entryBytesMax());
        SnapshotInstall install =
                new SnapshotInstall(
                        group,
                        node,
                        applier,
                        gate,
                        outbox,
                        machine.ranges(),
                        messages,
                        clock,
                        settings.timing().electionTimeoutMillis());
        SnapshotSend send =
                new SnapshotSend(
                        loop,
                        host.store(),
                        machine.ranges(),
                        shared.bandwidth(),
                        clock,
                        outbox,
                        touched,
                        settings.retention().partBytes(),
                        new Random(seed).nextLong());
        MessageReceiver intake =
                new MessageReceiver(
                        node,
                        applier,
                        gate,
                        outbox,
                        messages,
                        new GroupMember(ownSlot),
                        install,
                        isVoid);
        LeadershipTransfer handover =
                new LeadershipTransfer(
                        group,
                        generation,
                        node,
                        appender,
                        clock,
                        3 * settings.timing().electionTimeoutMillis());
        ConfigurationSeal seal =
                new ConfigurationSeal(
                        group,
                        generation,
                        node,
                        appender,
                        applier,
                        clock,
                        3 * settings.timing().electionTimeoutMillis());
        return new ReplicaParts<>(
                node,
                appender,
                applier,
                gate,
                rows,
                heap,
                outbox,
                frames,
                intake,
                install,
                send,
                catchUp,
                handover,
                seal,
                new LeadershipNotifier<>(
                        group,
                        machine,
                        node,
                        appender,
                        applier,
                        send,
                        new LeaderNotifier(group, generation, node, listener)),
                new ReplicaMaintenance(
                        group,
                        generation,
                        settings,
                        node,
                        applier,
                        gate,
                        rows,
                        shared.backlog().largeWrites(),
                        clock,
                        new Random(seed)),
                new BackgroundHeartbeats(shared, group, generation, frames, messages, raftClock),
                done -> shared.digests().make(machine.ranges(), done),
                shared.diverged());
    }

    public static RaftGroupMembersView members(GroupConfiguration generation) {
        List<RaftEndpoint> slots = new ArrayList<>();
        for (int slot = 0; slot < generation.voters().size(); slot++) {
            slots.add(new GroupMember(slot));
        }
        return MessageFactory.MODEL
                .createRaftGroupMembersViewBuilder()
                .setLogIndex(0)
                .setMembers(slots)
                .setVotingMembers(slots)
                .build();
    }

    private static RestoredRaftState restored(
            StoredRaftGroup stored, int ownSlot, MessageFactory messages) {
        SnapshotEntry cut =
                stored.cutIndex() == 0
                        ? null
                        : MessageFactory.MODEL
                                .createSnapshotEntryBuilder()
                                .setIndex(stored.cutIndex())
                                .setTerm(stored.cutTerm())
                                .setSnapshotChunks(
                                        List.of(
                                                messages.chunk(
                                                        new MessageFactory.Place(
                                                                stored.cutIndex(),
                                                                stored.cutTerm()))))
                                .setGroupMembersView(messages.members())
                                .build();
        return new RestoredRaftState(
                MessageFactory.MODEL
                        .createRaftEndpointPersistentStateBuilder()
                        .setLocalEndpoint(new GroupMember(ownSlot))
                        .setVoting(true)
                        .build(),
                messages.members(),
                MessageFactory.MODEL
                        .createRaftTermPersistentStateBuilder()
                        .setTerm(stored.term())
                        .setVotedFor(stored.vote() < 0 ? null : new GroupMember(stored.vote()))
                        .build(),
                cut,
                stored.entries());
    }
}
