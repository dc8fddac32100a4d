package io.carillon.net.loop;

import io.carillon.loop.AnyThread;
import io.carillon.loop.OnEventLoop;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufAllocatorMetric;
import io.netty.buffer.ByteBufAllocatorMetricProvider;

/**
 * Accounts for the memory that the clients of one event loop hold together. Each has limits of its
 * own; this one holds when very many use theirs up at once.
 */
@OnEventLoop
public final class LoopMemory {
    /** Queues may take that part of the heap, all loops together. */
    private static final int QUEUES_PART = 4;

    /** Packets that clients have begun may take that part of what buffers may. */
    private static final int UNFINISHED_PART = 4;

    /** A single packet may take that part; the configuration sees to it. */
    private static final int PACKET_PART = 8;

    private static final long ONE_PACKET_BYTES = 8 << 20;

    private final QueueMemory queues;
    private final long bufferBytesMax;
    private final long unfinishedBytesMax;
    private long unfinishedBytes;
    private long lookaheadBytes;
    private long backlogBytes;
    private volatile boolean tight;

    /**
     * Bounds in bytes: of the queues of all loops, of what is in buffers, and of packets that are
     * not whole.
     */
    public LoopMemory(long queuedBytesMax, long bufferBytesMax, long unfinishedBytesMax) {
        this.unfinishedBytesMax = unfinishedBytesMax;
        this.queues = new QueueMemory(queuedBytesMax);
        this.bufferBytesMax = bufferBytesMax;
    }

    /** The share of one loop in a process with so many. */
    public static LoopMemory share(long heap, long buffers, int loops) {
        // Where memory is little, one packet as large as may be has room at each loop all the same.
        long unfinished =
                Math.max(
                        buffers / UNFINISHED_PART / loops,
                        Math.min(buffers / PACKET_PART, ONE_PACKET_BYTES));
        return new LoopMemory(heap / QUEUES_PART, buffers / 4 * 3, unfinished);
    }

    public QueueMemory queues() {
        return queues;
    }

    /** Encoded packets that wait for slow links take so many bytes more, or less. */
    public void backlog(long bytes) {
        backlogBytes += bytes;
    }

    public boolean backlogsFull() {
        return tight || backlogBytes > unfinishedBytesMax;
    }

    /** The input of paused clients takes so many bytes more, or less. */
    public void lookahead(long bytes) {
        lookaheadBytes += bytes;
    }

    public boolean lookaheadFull() {
        return tight || lookaheadBytes > unfinishedBytesMax / 2;
    }

    /** Packets of which not all has come take so many bytes more, or less. */
    public void unfinished(long bytes) {
        unfinishedBytes += bytes;
    }

    /** True while nobody should send more of a packet that is not whole. */
    public boolean unfinishedFull() {
        return unfinishedBytes > unfinishedBytesMax;
    }

    /** True while no more messages should wait for clients. */
    public boolean queuesFull() {
        return queues.isFull();
    }

    /** Looks how much the buffers of the process take; once per turn. */
    void look(ByteBufAllocator allocator) {
        if (allocator instanceof ByteBufAllocatorMetricProvider provider) {
            ByteBufAllocatorMetric metric = provider.metric();
            boolean now = metric.usedDirectMemory() > bufferBytesMax;
            if (now != tight) {
                tight = now;
            }
        }
    }

    /** True while buffers take most of what they may: nobody should fill up more than a few. */
    @AnyThread
    public boolean tight() {
        return tight;
    }
}
