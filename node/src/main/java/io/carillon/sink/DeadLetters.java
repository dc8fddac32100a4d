package io.carillon.sink;

import io.carillon.mqtt.codec.ForwardedProperties;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.UserProperties;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.SinkSession;
import io.carillon.sink.api.SinkMessage;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Publishes what a target refuses for good, with the reason. One thread. */
final class DeadLetters {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.sink");
    private static final int CHARACTERS_MAX = 2_000;
    private static final long LOG_EVERY_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final SinkSetup sink;
    private long loggedNanos = System.nanoTime() - LOG_EVERY_NANOS;

    DeadLetters(SinkSetup sink) {
        this.sink = sink;
    }

    /**
     * Returns once the dead letter is stored for all who want it.
     *
     * @throws IOException if it can't be now
     */
    void add(SinkMessage refused, String reason)
            throws IOException, QueueLost, InterruptedException {
        // A dead letter of a dead letter could go round between two sinks for ever.
        boolean isOne =
                Objects.toString(refused.stamp().client(), "").startsWith(SinkSession.PREFIX);
        Optional<Topic> topic = sink.config().deadLetters().filter(_ -> !isOne);
        if (topic.isPresent()) {
            Publication letter =
                    new Publication(
                            letter(topic.get(), refused, reason),
                            QoS.AT_LEAST_ONCE,
                            false,
                            SinkSession.PREFIX + sink.name());
            ReasonCode outcome = QueueLost.await(sink.host().publish(letter));
            if (outcome.isError()
                    && outcome != ReasonCode.QUOTA_EXCEEDED) { // that is a subscriber's own loss
                throw new IOException("a dead letter can't be stored now: " + outcome);
            }
        }
        sink.status().deadLetters.increment();
        if (System.nanoTime() - loggedNanos >= LOG_EVERY_NANOS) {
            loggedNanos = System.nanoTime();
            LOG.warn(
                    "sink {}: a message of {} is refused for good ({}), and {}; that is said once a minute at most",
                    sink.name(),
                    refused.topic(),
                    reason,
                    topic.map(each -> "goes to " + each)
                            .orElse("dropped: see sinks." + sink.name() + ".deadLetters"));
        }
    }

    private Message letter(Topic topic, SinkMessage refused, String reason) {
        ForwardedProperties had = refused.properties();
        List<UserProperties.Pair> users = new ArrayList<>();
        users.add(pair("sink", sink.name()));
        users.add(pair("reason", reason));
        users.add(pair("topic", refused.topic().name()));
        users.add(pair("client", Objects.toString(refused.stamp().client(), "")));
        users.add(pair("time", Instant.ofEpochMilli(refused.stamp().millis()).toString()));
        users.addAll(had.users().pairs());
        ForwardedProperties properties =
                new ForwardedProperties(
                        had.text(),
                        had.contentType(),
                        had.responseTopic(),
                        had.correlationData(),
                        new UserProperties(users));
        return new Message(topic, refused.payload(), properties.encode(), Message.NEVER);
    }

    private static UserProperties.Pair pair(String name, String value) {
        return new UserProperties.Pair(
                name,
                value.substring(0, Math.min(value.length(), CHARACTERS_MAX)).replace('\0', ' '));
    }
}
