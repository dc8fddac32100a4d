package io.carillon.streambench;

import io.carillon.bench.report.ProcessUsage;
import io.carillon.compare.Project;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.QoS;
import io.carillon.net.client.BlockingClient;
import io.carillon.nodes.Nodes;
import java.io.IOException;
import java.time.Duration;

/** Compares a node that appends to a stream with one that queues for an offline session. */
record AppendCost(Project project, Duration phase) {
    private static final String FILTER = "dev/+/data";
    private static final int DEVICES = 10_000;

    void measure(Results results) throws IOException {
        double queuing;
        try (Nodes nodes = Nodes.start(project, 1)) {
            try (BlockingClient session =
                    new BlockingClient(nodes.node(0).mqtt(), MqttVersion.V5)) {
                session.connect("offline");
                session.subscribe(FILTER, QoS.AT_LEAST_ONCE);
            }
            queuing = cpuMicros(nodes);
        }
        results.figure("CPU µs per message, one offline session", queuing);
        try (Nodes nodes =
                Nodes.start(
                        project, 1, "streams.dev.filter=" + FILTER, "streams.dev.maxBytes=1TiB")) {
            double appending = cpuMicros(nodes);
            results.figure("CPU µs per message, stream", appending);
            results.target("CPU, stream / offline session", appending / queuing, 1.5);
        }
    }

    private double cpuMicros(Nodes nodes) throws IOException {
        try (Devices devices = new Devices(nodes.node(0), "dev", 64)) {
            publish(devices); // warm-up
            ProcessUsage before = nodes.usage();
            double messages = (double) publish(devices);
            return nodes.usage().since(before).cpuMicros() / messages;
        }
    }

    private long publish(Devices devices) throws IOException {
        long messages = 0;
        for (long end = System.nanoTime() + phase.toNanos(); System.nanoTime() - end < 0; ) {
            devices.publish(DEVICES, DEVICES);
            messages += DEVICES;
        }
        return messages;
    }
}
