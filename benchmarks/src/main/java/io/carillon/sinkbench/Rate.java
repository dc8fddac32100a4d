package io.carillon.sinkbench;

import io.carillon.bench.report.ProcessUsage;
import java.util.List;

/**
 * What a run took.
 *
 * @param cpuMicros for each message, of the processes that write; not of the target
 */
record Rate(double perSecond, double cpuMicros) {

    /** Work that is timed. */
    interface Work {
        void run() throws Exception;
    }

    static Rate of(int messages, List<Long> pids, Work work) throws Exception {
        ProcessUsage before = ProcessUsage.of(pids);
        long began = System.nanoTime();
        work.run();
        double seconds = (System.nanoTime() - began) / 1e9;
        return new Rate(
                messages / seconds,
                ProcessUsage.of(pids).since(before).cpuMicros() / (double) messages);
    }
}
