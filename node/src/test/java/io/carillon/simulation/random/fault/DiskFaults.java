package io.carillon.simulation.random.fault;

import io.carillon.metrics.Metric;
import io.carillon.simulation.random.history.Check;
import io.carillon.simulation.random.history.RunContext;
import io.carillon.simulation.world.SimNode;
import java.util.List;

/** Slow, full, lost and corrupt disks. Data is destroyed on only one node at a time. */
final class DiskFaults {
    private final RunContext run;
    private final Outages outages;
    private final NodeFaults nodes;
    private final Redundancy redundancy;

    DiskFaults(RunContext run, Outages outages, NodeFaults nodes, Redundancy redundancy) {
        this.run = run;
        this.outages = outages;
        this.nodes = nodes;
        this.redundancy = redundancy;
    }

    boolean hang(SimNode node, long millis) {
        node.disk().hang(millis);
        return outages.note(node + "'s disk hangs for " + millis + " ms", millis);
    }

    boolean slow(SimNode node) {
        int delay = run.any(List.of(20, 200, 1_000));
        return outages.begin(
                node + "'s disk is slow",
                outages.drawMillis(),
                () -> node.disk().syncDelay(delay),
                () -> node.disk().syncDelay(0));
    }

    /** Another program takes the whole volume, or leaves less than the reserve. */
    boolean fill(SimNode node) {
        long leftBytes = run.world.chance(30) ? 0 : 24 << 20;
        return outages.begin(
                node + "'s disk is full",
                1_000 + outages.drawMillis(),
                () -> node.disk().foreignBytes(Math.max(0, node.disk().freeBytes() - leftBytes)),
                () -> {
                    node.disk().foreignBytes(0);
                    if (node.isUp() && node.metrics().value(Metric.STORE_FAILED) > 0) {
                        run.findings.report(
                                Check.DISK_RECOVERY,
                                node,
                                "needs a restart after its disk was full");
                        nodes.kill(node);
                    }
                });
    }

    boolean lose(SimNode node) {
        if (!redundancy.spend()) {
            return false;
        }
        nodes.crash(node, outages.drawMillis());
        node.disk().wipe();
        return outages.note(node + " loses its disk", 0);
    }

    /** The operator replaces the disk, as the manual says. */
    boolean corrupt(SimNode node) {
        return redundancy.spend()
                && outages.begin(
                        node + "'s disk is corrupt",
                        outages.drawMillis(),
                        node.disk()::corrupt,
                        () -> {
                            nodes.kill(node);
                            node.disk().wipe();
                        });
    }
}
