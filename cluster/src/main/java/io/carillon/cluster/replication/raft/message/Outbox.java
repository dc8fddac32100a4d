package io.carillon.cluster.replication.raft.message;

import io.carillon.bytes.FieldWriter;
import io.carillon.cluster.NodeId;
import io.carillon.cluster.replication.raft.group.GroupConfiguration;
import io.carillon.cluster.replication.raft.group.GroupId;
import io.carillon.cluster.replication.raft.group.GroupMember;
import io.carillon.loop.Loop;
import org.jspecify.annotations.Nullable;

/** Collects a group's messages of one turn: one frame per peer. On the shard's loop. */
public final class Outbox {
    /** A frame that was larger leaves no room behind. */
    private static final int FRAME_BYTES = 256;

    private final GroupId group;
    private final GroupConfiguration generation;
    private final int ownSlot;
    private final Loop loop;
    private final FrameFlusher departures;
    private final Frames frames;
    private final @Nullable FieldWriter[] open;
    private boolean urgent;

    public Outbox(
            GroupId group,
            GroupConfiguration generation,
            int ownSlot,
            Loop loop,
            FrameFlusher departures,
            Frames frames) {
        this.group = group;
        this.generation = generation;
        this.ownSlot = ownSlot;
        this.loop = loop;
        this.departures = departures;
        this.frames = frames;
        this.open = new @Nullable FieldWriter[generation.voters().size()];
    }

    public void add(GroupMember to, Message message) {
        urgent = true;
        addLazily(to, message);
    }

    /** Adds what may wait for something urgent, or for the next heartbeat. */
    public void addLazily(GroupMember to, Message message) {
        FieldWriter frame = open[to.number()];
        if (frame == null) {
            frame = frames.begin(ownSlot, FRAME_BYTES);
            open[to.number()] = frame;
        }
        frames.add(frame, message);
    }

    /**
     * Sends a message in a frame of its own: where an older release does not know it, nothing else
     * is lost.
     */
    public void addAlone(GroupMember to, Message message) {
        FieldWriter frame = frames.begin(ownSlot, FRAME_BYTES);
        frames.add(frame, message);
        send(to.number(), frame.toBytes());
        departures.soon(loop);
    }

    /** Asks the other which generation has the shard. */
    public void ask(GroupMember other) {
        send(other.number(), new GenerationMessage.Ask().toFrame());
        departures.soon(loop);
    }

    /** The heartbeat: what was not urgent before is now. */
    public void beat() {
        urgent = true;
    }

    /** Gives the turn's frames to the transport. */
    public void send() {
        for (int slot = 0; slot < open.length; slot++) {
            FieldWriter frame = open[slot];
            if (frame != null) {
                open[slot] = null;
                send(slot, frame.toBytes());
            }
        }
        if (urgent) {
            urgent = false;
            departures.soon(loop);
        }
    }

    private void send(int slot, byte[] frame) {
        NodeId to = generation.voters().get(slot).node();
        departures.send(to, group.shard(), group.generation(), frame);
    }
}
