package io.carillon.upgrade;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.api.v1.ListSinksRequest;
import io.carillon.api.v1.PauseSinkRequest;
import io.carillon.api.v1.ResumeSinkRequest;
import io.carillon.api.v1.Sink;
import io.carillon.mqtt.packet.Publish;
import io.carillon.testing.RawConnection;
import io.carillon.testing.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The queues of two sinks whose target was unavailable. The archive also has the records that the
 * release tried to write. Later releases must write the same ones, since targets deduplicate by ID.
 */
final class SinkBacklogs implements Part {
    static final String PARALLEL = "parallel";
    private static final String PAUSED = "paused";
    private static final List<String> SINKS = List.of(PARALLEL, PAUSED);
    private static final String BODY =
            "{\"line\": \"${topic} ${id} ${time} ${client} ${user} ${qos} ${property.colour} ${payloadBase64}\"}";

    static List<String> settings(SinkEndpoint target) {
        List<String> settings =
                new ArrayList<>(List.of("sinks.parallel.parallel=2", "sinks.paused.whenFull=drop"));
        for (String sink : SINKS) {
            Stream.of(
                            "topics=sinks/#",
                            "maxRetryDelay=1s",
                            "http.array=true",
                            "http.body=" + BODY,
                            "http.url=" + target.url(sink))
                    .forEach(setting -> settings.add("sinks." + sink + "." + setting));
        }
        return settings;
    }

    @Override
    public Release since() {
        return Release.SECOND;
    }

    @Override
    public void store(Nodes nodes) throws IOException {
        // Paused, so that the first batch has all messages.
        SINKS.forEach(sink -> pause(nodes, sink));
        List<Publish> messages =
                Samples.below("sinks", nodes.storedAt()).stream()
                        .filter(each -> !each.retain())
                        .toList();
        PacketClient publisher = nodes.connect(Logins.byFitter(Login.ofOneConnection("meter")));
        publisher.publish(messages);
        publisher.disconnect();
        for (String sink : SINKS) {
            awaitSink(nodes, sink, status -> status.getWaitingMessages() == messages.size());
            resume(nodes, sink);
            Files.write(recordsFile(nodes, sink), awaitRecords(nodes, sink, messages.size()));
        }
        pause(nodes, PAUSED);
    }

    @Override
    public void find(Nodes nodes) throws IOException {
        findPaused(nodes);
        findDelivered(nodes, PARALLEL);
    }

    static void findPaused(Nodes nodes) throws IOException {
        awaitSink(nodes, PAUSED, status -> status.getState() == Sink.State.PAUSED);
        assertEquals(List.of(), nodes.sinkTarget().records(PAUSED));
        resume(nodes, PAUSED);
        findDelivered(nodes, PAUSED);
    }

    /** One sink has delivered everything and repeats nothing; the other holds its backlog. */
    static void findPositionsUnchanged(Nodes nodes) throws IOException {
        int backlog = Files.readAllLines(recordsFile(nodes, PAUSED)).size();
        awaitSink(
                nodes,
                PAUSED,
                status ->
                        status.getState() == Sink.State.PAUSED
                                && status.getWaitingMessages() == backlog);
        awaitSink(nodes, PARALLEL, status -> status.getWaitingMessages() == 0);
        SINKS.forEach(sink -> assertEquals(List.of(), nodes.sinkTarget().records(sink)));
    }

    static void findDelivered(Nodes nodes, String sink) throws IOException {
        List<String> expected = Files.readAllLines(recordsFile(nodes, sink));
        assertEquals(byTopic(expected), byTopic(awaitRecords(nodes, sink, expected.size())));
        awaitSink(nodes, sink, status -> status.getWaitingMessages() == 0);
        nodes.sinkTarget().clear(sink);
    }

    /** Order is guaranteed only within a topic. */
    private static Map<String, List<String>> byTopic(List<String> records) {
        return records.stream().collect(Collectors.groupingBy(record -> record.split(" ")[0]));
    }

    private static Path recordsFile(Nodes nodes, String sink) {
        return nodes.folder().resolve("sink-" + sink + ".records");
    }

    static List<String> awaitRecords(Nodes nodes, String sink, int count) {
        return await(count + " records of sink " + sink)
                .atMost(RawConnection.DEADLINE)
                .until(() -> nodes.sinkTarget().records(sink), records -> records.size() >= count);
    }

    static void awaitSink(Nodes nodes, String name, Predicate<Sink> condition) {
        ListSinksRequest request = ListSinksRequest.getDefaultInstance();
        await("the status of sink " + name)
                .atMost(RawConnection.DEADLINE)
                .until(
                        () -> nodes.ask(admin -> admin.sinks().listSinks(request)).getSinksList(),
                        sinks ->
                                sinks.stream()
                                        .filter(sink -> sink.getName().equals(name))
                                        .anyMatch(condition));
    }

    private static void pause(Nodes nodes, String sink) {
        PauseSinkRequest request = PauseSinkRequest.newBuilder().setName(sink).build();
        nodes.ask(admin -> admin.sinks().pauseSink(request));
    }

    private static void resume(Nodes nodes, String sink) {
        ResumeSinkRequest request = ResumeSinkRequest.newBuilder().setName(sink).build();
        nodes.ask(admin -> admin.sinks().resumeSink(request));
    }
}
