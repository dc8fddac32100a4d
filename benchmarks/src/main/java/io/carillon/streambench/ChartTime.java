package io.carillon.streambench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.carillon.api.v1.AggregateStreamRequest;
import io.carillon.api.v1.AggregateStreamResponse;
import io.carillon.api.v1.ListStreamsRequest;
import io.carillon.api.v1.StreamServiceGrpc;
import io.carillon.api.v1.TimeBucket;
import io.carillon.check.access.AccessAdmin;
import io.carillon.compare.Project;
import io.carillon.nodes.Nodes;
import io.carillon.testing.HarnessException;
import io.carillon.testing.cluster.ClusterNode;
import java.io.IOException;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Times the requests with which the console charts one topic's day. */
record ChartTime(Project project, int perDevice) {
    private static final int DEVICES = 12;

    void measure(Results results) throws IOException {
        AccessAdmin admin = new AccessAdmin(project.work());
        String[] settings =
                Stream.concat(admin.settings().stream(), Stream.of("streams.day.filter=day/#"))
                        .toArray(String[]::new);
        try (Nodes nodes = Nodes.start(project, 1, settings)) {
            ClusterNode node = nodes.node(0);
            try (Devices devices = new Devices(node, "day", ChartTime::reading)) {
                devices.publish(DEVICES * perDevice, DEVICES);
            }
            // The console lists the streams before it asks for a chart.
            var _ =
                    admin.call(
                            node.mqtt().getAddress(),
                            channel ->
                                    StreamServiceGrpc.newBlockingStub(channel)
                                            .listStreams(ListStreamsRequest.getDefaultInstance()));
            String name =
                    " chart of %,d among %,d messages, s".formatted(perDevice, DEVICES * perDevice);
            results.target("first" + name, seconds(admin, node, 0), 1);
            results.target("another topic's" + name, seconds(admin, node, 1), 1);
        }
    }

    private static byte[] reading(SplittableRandom random) {
        return ("{\"celsius\":"
                        + random.nextInt(400) / 10.0
                        + ",\"humidity\":"
                        + random.nextInt(100)
                        + "}")
                .getBytes(UTF_8);
    }

    private double seconds(AccessAdmin admin, ClusterNode node, int device) {
        AggregateStreamRequest.Builder request =
                AggregateStreamRequest.newBuilder()
                        .setName("day")
                        .setFilter(Devices.topic("day", device))
                        .setSince("-24h");
        long start = System.nanoTime();
        long count = 0;
        do {
            AggregateStreamResponse page =
                    admin.call(
                            node.mqtt().getAddress(),
                            channel ->
                                    StreamServiceGrpc.newBlockingStub(channel)
                                            .aggregateStream(request.build()));
            count += page.getBucketsList().stream().mapToLong(TimeBucket::getCount).sum();
            request.setPageToken(page.getNextPageToken());
        } while (!request.getPageToken().isEmpty());
        if (count != perDevice) {
            throw new HarnessException("the chart has " + count + " of " + perDevice + " values");
        }
        return (System.nanoTime() - start) / 1e9;
    }
}
