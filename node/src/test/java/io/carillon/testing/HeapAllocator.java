package io.carillon.testing;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledHeapByteBuf;
import java.util.function.UnaryOperator;

/** Unpooled heap buffers, which Netty's own leak detector ignores. */
public final class HeapAllocator extends AbstractByteBufAllocator {
    public static final HeapAllocator UNTRACKED = new HeapAllocator(UnaryOperator.identity());

    private final UnaryOperator<ByteBuf> tracker;

    HeapAllocator(UnaryOperator<ByteBuf> tracker) {
        this.tracker = tracker;
    }

    @Override
    protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
        return tracker.apply(new UnpooledHeapByteBuf(this, initialCapacity, maxCapacity));
    }

    @Override
    protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
        return newHeapBuffer(initialCapacity, maxCapacity);
    }

    @Override
    public boolean isDirectBufferPooled() {
        return false;
    }
}
