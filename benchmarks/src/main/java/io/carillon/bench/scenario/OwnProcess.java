package io.carillon.bench.scenario;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/** Reads this program's own CPU time, which shows when the load generator is the bottleneck. */
final class OwnProcess {
    private static final OperatingSystemMXBean SYSTEM =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

    private OwnProcess() {}

    static long cpuNanos() {
        return SYSTEM.getProcessCpuTime();
    }
}
