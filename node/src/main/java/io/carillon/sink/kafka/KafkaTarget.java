package io.carillon.sink.kafka;

import io.carillon.config.sink.KafkaConfig;
import io.carillon.config.sink.Template;
import io.carillon.sink.api.Position;
import io.carillon.sink.api.RecordRefused;
import io.carillon.sink.api.SinkMessage;
import io.carillon.sink.api.SinkTarget;
import io.carillon.sink.api.TargetSetup;
import io.carillon.sink.api.Templates;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * Writes messages to Kafka, exactly once for consumers that read committed. A batch and the
 * position behind it are one transaction; opening fences whoever had the queue before.
 */
public final class KafkaTarget implements SinkTarget {
    private static final Pattern NOT_IN_NAMES = Pattern.compile("[^A-Za-z0-9._-]");

    /** Not those of Kafka's own topics. */
    private static final Pattern NAME = Pattern.compile("(?!__|\\.\\.?$).{1,249}");

    private final KafkaConfig config;
    private final TargetSetup setup;
    private final KafkaPositions positions;
    private final Producer<byte[], byte[]> producer;
    private Optional<Position> position = Optional.empty();

    private KafkaTarget(KafkaConfig config, TargetSetup setup, KafkaSettings settings) {
        this.config = config;
        this.setup = setup;
        this.positions = new KafkaPositions(config.positionsTopic(), setup.queueId());
        this.producer =
                new KafkaProducer<>(
                        settings.producer(), new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** Connects, ends what an earlier writer of the queue left open, and reads the position. */
    public static KafkaTarget open(KafkaConfig config, TargetSetup setup) throws IOException {
        KafkaSettings settings = new KafkaSettings(config, setup);
        KafkaTarget target = null;
        try {
            target = new KafkaTarget(config, setup, settings);
            target.begin(settings);
            return target;
        } catch (IOException | ExecutionException | InterruptedException | RuntimeException e) {
            if (target != null) {
                target.close();
            }
            throw failure(config, setup, e);
        }
    }

    private void begin(KafkaSettings settings)
            throws IOException, ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(settings.admin())) {
            positions.makeIfMissing(admin);
        }
        producer.initTransactions();
        position = positions.read(settings);
    }

    @Override
    public Optional<Position> position() {
        return position;
    }

    @Override
    public String write(List<SinkMessage> messages) throws RecordRefused, IOException {
        List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>(messages.size());
        for (SinkMessage message : messages) {
            records.add(record(message));
        }
        List<Future<RecordMetadata>> sent = new ArrayList<>(records.size());
        try {
            producer.beginTransaction();
            for (ProducerRecord<byte[], byte[]> record : records) {
                sent.add(producer.send(record));
            }
            var _ = producer.send(positions.record(messages.getLast().position()));
            producer.commitTransaction();
            RecordMetadata last = sent.getLast().get();
            return "committed to %s, partition %d, offset %d"
                    .formatted(last.topic(), last.partition(), last.offset());
        } catch (ExecutionException | InterruptedException | RuntimeException e) {
            throw refusal(messages, sent, e);
        }
    }

    private ProducerRecord<byte[], byte[]> record(SinkMessage message) throws RecordRefused {
        String topic =
                Templates.text(
                        config.topic(),
                        message,
                        value -> NOT_IN_NAMES.matcher(value.replace('/', '.')).replaceAll("_"));
        if (topic == null
                || !NAME.matcher(topic).matches()
                || topic.equals(config.positionsTopic())) {
            throw new RecordRefused(
                    setup.key("kafka.topic")
                            + " gives no name that the message may have: '"
                            + Objects.toString(topic, "")
                            + "'",
                    message);
        }
        ProducerRecord<byte[], byte[]> record =
                new ProducerRecord<>(
                        topic,
                        null,
                        message.stamp().millis(),
                        Templates.bytes(config.key(), message),
                        Templates.bytes(config.value(), message));
        for (Map.Entry<String, Template> header : config.headers().entrySet()) {
            byte[] value = Templates.bytes(header.getValue(), message);
            if (value != null) {
                record.headers().add(header.getKey(), value);
            }
        }
        return record;
    }

    /**
     * The refusal of a record, once its transaction is aborted.
     *
     * @throws IOException if the failure is not about a record
     */
    private RecordRefused refusal(
            List<SinkMessage> messages, List<Future<RecordMetadata>> sent, Exception failure)
            throws IOException {
        for (int i = 0; i < sent.size(); i++) {
            Throwable cause = causeOf(sent.get(i));
            if (cause != null && isAboutARecord(cause)) {
                try {
                    producer.abortTransaction();
                } catch (RuntimeException e) {
                    throw failure(config, setup, e);
                }
                // Where Kafka refuses a batch of its own, all in it fail alike: this is but a hint.
                return new RecordRefused(TargetSetup.reason(cause), messages.get(i));
            }
        }
        throw failure(config, setup, failure);
    }

    private static @Nullable Throwable causeOf(Future<RecordMetadata> sent) {
        try {
            var _ = sent.isDone() ? sent.get() : null;
            return null;
        } catch (ExecutionException e) {
            return e.getCause();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    /** A topic that is missing or forbidden is the record's fault only if the record chose it. */
    private boolean isAboutARecord(Throwable cause) {
        boolean ofTopic =
                cause instanceof InvalidTopicException
                        || cause instanceof TopicAuthorizationException
                        || cause instanceof UnknownTopicOrPartitionException
                        || cause.getCause() instanceof UnknownTopicOrPartitionException;
        return cause instanceof RecordTooLargeException
                || cause instanceof RecordBatchTooLargeException
                || cause instanceof InvalidRecordException
                || ofTopic && !config.topic().fields().isEmpty();
    }

    private static IOException failure(KafkaConfig config, TargetSetup setup, Exception cause) {
        if (cause instanceof InterruptedException) {
            Thread.currentThread().interrupt();
        }
        boolean refused =
                Stream.<Throwable>iterate(cause, Objects::nonNull, Throwable::getCause)
                        .anyMatch(SaslAuthenticationException.class::isInstance);
        return new IOException(
                "Kafka at "
                        + config.servers().getFirst()
                        + ": "
                        + TargetSetup.reason(cause)
                        + (refused ? "; check " + setup.key("user") + " and its password" : ""),
                cause);
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
