package io.carillon.node.guard;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.ThreadMXBean;
import com.sun.management.VMOption;
import io.carillon.storage.rocks.RocksFigure;
import io.carillon.storage.rocks.RocksStore;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;

/** The heap and the store's write buffers of this process. One thread at a time. */
final class ProcessMemory implements MemoryRelease.Memory {
    /** With these G1 marks the heap beside the running program, and shrinks it. */
    private static final Map<String, String> RELEASING =
            Map.of("G1PeriodicGCInterval", "2000", "MaxHeapFreeRatio", "50");

    /** Marking leaves garbage between live objects. Compacting so little takes some 50 ms. */
    private static final long COMPACTED_BYTES_MAX = 96L << 20;

    private final RocksStore store;
    private final Map<String, String> before = new HashMap<>();

    ProcessMemory(RocksStore store) {
        this.store = store;
    }

    @Override
    public long allocatedBytes() {
        return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getTotalThreadAllocatedBytes();
    }

    @Override
    public long heldBytes() {
        return Runtime.getRuntime().totalMemory() + store.read(RocksFigure.MEMORY_BYTES);
    }

    @Override
    public void release(boolean on) {
        HotSpotDiagnosticMXBean java =
                ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        if (!on) {
            before.forEach(java::setVMOption);
            before.clear();
            Runtime heap = Runtime.getRuntime();
            if (heap.totalMemory() - heap.freeMemory() < COMPACTED_BYTES_MAX) {
                Thread.ofVirtual().name("heap-compaction").start(System::gc);
            }
            return;
        }
        Thread.ofVirtual().name("store-flush").start(store::emptyWriteBuffers);
        RELEASING.forEach(
                (name, value) -> {
                    VMOption option = java.getVMOption(name);
                    if (!isUsers(option) && !isUsers(java.getVMOption("MinHeapFreeRatio"))) {
                        before.put(name, option.getValue());
                        java.setVMOption(name, value);
                    }
                });
    }

    /** What the operator has chosen stays. */
    private static boolean isUsers(VMOption option) {
        return option.getOrigin() != VMOption.Origin.DEFAULT
                && option.getOrigin() != VMOption.Origin.MANAGEMENT;
    }
}
