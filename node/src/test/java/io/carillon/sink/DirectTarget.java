package io.carillon.sink;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.carillon.config.ConfigReader;
import io.carillon.config.sink.SinkConfig;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.record.Queued;
import io.carillon.sink.api.RecordRefused;
import io.carillon.sink.api.SinkMessage;
import io.carillon.sink.api.SinkTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** A sink's target without a node around it. */
final class DirectTarget implements AutoCloseable {
    private final SinkTarget target;
    private long nextSeq;

    /** Takes the sink's keys without their prefix. */
    DirectTarget(String... settings) throws Exception {
        List<String> all =
                Stream.concat(Stream.of("topics=#"), Stream.of(settings))
                        .map("sinks.s."::concat)
                        .toList();
        SinkConfig config =
                new ConfigReader(Map.of(), "test")
                        .read(Optional.empty(), all)
                        .config()
                        .sinks()
                        .get("s");
        target = SinkTargets.open(config, UUID.randomUUID().toString(), config.timeoutMillis());
    }

    /** Makes the next write a retry of the first. */
    void rewind() {
        nextSeq = 0;
    }

    /** Writes one batch. */
    String write(String... payloads) throws RecordRefused, IOException {
        return writeQueuedAt(System.currentTimeMillis(), payloads);
    }

    String writeQueuedAt(long millis, String... payloads) throws RecordRefused, IOException {
        List<SinkMessage> batch = new ArrayList<>();
        for (String payload : payloads) {
            Message message = Message.of(Topic.of("a"), payload.getBytes(UTF_8));
            batch.add(
                    new SinkMessage(
                            "q",
                            new Queued(
                                    nextSeq++,
                                    QoS.AT_LEAST_ONCE,
                                    false,
                                    new int[0],
                                    null,
                                    message,
                                    0),
                            millis));
        }
        return target.write(batch);
    }

    @Override
    public void close() {
        target.close();
    }
}
