package io.carillon.streambench;

import io.carillon.compare.Project;
import io.carillon.nodes.Footprint;
import io.carillon.nodes.Nodes;
import io.carillon.testing.cluster.ClusterNode;
import java.io.IOException;
import java.util.Arrays;
import java.util.stream.Collectors;

/** Samples disk and live heap while a stream receives ten times its {@code maxBytes}. */
record RetentionLevel(Project project, int mebibytesMax) {
    private static final int MULTIPLES = 10;
    private static final int PAYLOAD_BYTES = 1_024;
    private static final int DEVICES = 10_000;

    void measure(Results results) throws IOException {
        long[] disk = new long[MULTIPLES];
        long[] heap = new long[MULTIPLES];
        try (Nodes nodes =
                Nodes.start(
                        project,
                        1,
                        "streams.dev.filter=#",
                        "streams.dev.maxBytes=" + mebibytesMax + "MiB")) {
            ClusterNode node = nodes.node(0);
            for (int i = 0; i < MULTIPLES; i++) {
                // New topics each time, so that a leak in the index shows too.
                try (Devices devices = new Devices(node, "site" + i, PAYLOAD_BYTES)) {
                    devices.publish((mebibytesMax << 20) / PAYLOAD_BYTES, DEVICES);
                }
                heap[i] = Footprint.heapBytes(node.pid());
                disk[i] = Footprint.diskBytes(node.dataDir());
            }
        }
        report(results, "disk", disk);
        report(results, "live heap", heap);
    }

    /**
     * Compares peaks, because compaction frees space in steps. Without retention the ratio is 2.
     */
    private void report(Results results, String resource, long[] bytes) {
        results.figure(
                "%s in MiB after 1 to %d times maxBytes (%d MiB)"
                        .formatted(resource, MULTIPLES, mebibytesMax),
                Arrays.stream(bytes)
                        .mapToObj(each -> Long.toString(each >> 20))
                        .collect(Collectors.joining(", ")));
        long first = Arrays.stream(bytes, 0, MULTIPLES / 2).max().orElseThrow();
        long second = Arrays.stream(bytes, MULTIPLES / 2, MULTIPLES).max().orElseThrow();
        results.target(
                resource + ", peak of the second half / first half", (double) second / first, 1.25);
    }
}
