package io.carillon.scalebench;

import io.carillon.bench.report.ProcessUsage;
import io.carillon.nodes.Nodes;
import io.carillon.testing.Commands;
import io.carillon.testing.cluster.ClusterNode;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The cluster under load.
 *
 * @param metrics HOST:PORT of each node's metrics
 * @param pids the nodes' processes; empty if they run elsewhere
 * @param carillonctl the command with its connection options
 */
record Target(
        List<InetSocketAddress> mqtt,
        List<String> metrics,
        List<Long> pids,
        List<String> carillonctl) {

    static Target of(Nodes nodes, Path carillonctl) {
        return new Target(
                nodes.nodes().stream().map(ClusterNode::mqtt).toList(),
                nodes.nodes().stream().map(node -> node.host().address() + ":9464").toList(),
                nodes.nodes().stream().map(ClusterNode::pid).toList(),
                List.of(
                        carillonctl.toString(),
                        "--timeout=60",
                        "--address=" + nodes.node(0).adminAddress()));
    }

    /** Creates a work queue, sink or stream. Closing the result deletes it. */
    Closeable create(String kind, String name, String... settings) {
        run(
                Stream.concat(
                        Stream.of(kind, "create", "--wait", name),
                        Stream.of(settings).map("--set="::concat)));
        return () -> run(Stream.of(kind, "delete", "--force", name));
    }

    private void run(Stream<String> arguments) {
        Commands.run("", Stream.concat(carillonctl.stream(), arguments).toList());
    }

    List<NodeWork> sample() throws IOException {
        List<NodeWork> all = new ArrayList<>();
        for (int i = 0; i < metrics.size(); i++) {
            all.add(
                    NodeWork.read(
                            metrics.get(i),
                            pids.isEmpty() ? Map.of() : ProcessUsage.threads(pids.get(i))));
        }
        return all;
    }
}
