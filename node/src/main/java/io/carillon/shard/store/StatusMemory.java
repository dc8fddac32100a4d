package io.carillon.shard.store;

import io.carillon.mqtt.packet.Message;
import io.carillon.session.UnsentStatuses;
import java.util.function.LongSupplier;

/** Counts the heap that the {@link UnsentStatuses} of one shard's sessions use. */
final class StatusMemory implements UnsentStatuses.Memory {
    private final LongSupplier bytesMax;
    private long bytes;

    StatusMemory(LongSupplier bytesMax) {
        this.bytesMax = bytesMax;
    }

    @Override
    public boolean isFull() {
        return bytes >= bytesMax.getAsLong();
    }

    @Override
    public void tracked(int more) {
        bytes += (long) more * UnsentStatuses.OVERHEAD_BYTES;
    }

    @Override
    public void added(Message message, boolean first) {
        bytes += UnsentStatuses.OVERHEAD_BYTES + message.bytes();
    }

    @Override
    public void removed(Message message, boolean last) {
        bytes -= UnsentStatuses.OVERHEAD_BYTES + message.bytes();
    }
}
