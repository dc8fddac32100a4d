package io.carillon.cluster.replication.raft.message;

import io.carillon.bytes.FieldWriter;
import io.carillon.cluster.replication.raft.group.Entries;
import io.carillon.cluster.replication.raft.group.GroupConfiguration;
import io.carillon.cluster.replication.raft.group.GroupMember;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The messages of a turn to one peer: a version, a kind, the tag of the voters, the sender's slot,
 * then each message with its length. Written on the shard's loop, read on any thread.
 */
public final class Frames {
    static final int VERSION = 1;

    /** The kind of these frames; for others see {@link GenerationMessage}. */
    static final int MESSAGES = 0;

    private final int tag;
    private final int slots;
    private final MessageWriter writer;
    private final MessageReader reader;

    /** A frame that was read. */
    public record Frame(GroupMember sender, List<Message> messages) {}

    public Frames(GroupConfiguration generation, MessageWriter writer, MessageReader reader) {
        this.tag = generation.tag();
        this.slots = generation.voters().size();
        this.writer = writer;
        this.reader = reader;
    }

    public FieldWriter begin(int ownSlot, int capacity) {
        return new FieldWriter(capacity)
                .putByte(VERSION)
                .putByte(MESSAGES)
                .putInt(tag)
                .putByte(ownSlot);
    }

    public void add(FieldWriter frame, Message message) {
        int lengthAt = frame.length();
        frame.putInt(0);
        writer.write(frame, message);
        frame.patchInt(lengthAt, frame.length() - lengthAt - Integer.BYTES);
    }

    /**
     * Reads a frame.
     *
     * @throws IllegalArgumentException if it is damaged, of another release or of other voters
     */
    public Frame read(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            if (kind(in) != MESSAGES) {
                throw new IllegalArgumentException("a frame without messages");
            }
            if (in.getInt() != tag) {
                throw new IllegalArgumentException(
                        "a frame from a different replica set with the same generation");
            }
            int slot = in.get();
            if (slot < 0 || slot >= slots) {
                throw new IllegalArgumentException("a frame from slot " + slot + " of " + slots);
            }
            GroupMember sender = new GroupMember(slot);
            List<Message> messages = new ArrayList<>();
            while (in.hasRemaining()) {
                int length = Entries.checkedLength(in);
                messages.add(reader.read(sender, in.slice(in.position(), length)));
                in.position(in.position() + length);
            }
            return new Frame(sender, messages);
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("truncated frame", e);
        }
    }

    /**
     * Reads the beginning of a frame of any kind.
     *
     * @throws IllegalArgumentException if it is of another release
     */
    static int kind(ByteBuffer in) {
        int version = in.get();
        if (version != VERSION) {
            throw new IllegalArgumentException(
                    "frame has version " + version + "; this release reads " + VERSION);
        }
        return in.get();
    }
}
