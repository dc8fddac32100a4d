package io.carillon.config.sink;

import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.topic.TopicSets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The configuration of a sink.
 *
 * @param retained whether a new filter also forwards the existing retained messages
 * @param parallel how many queues a new sink has
 * @param queueMessagesMax of each queue
 * @param queueBytesMax of each queue
 * @param deadLetters where rejected messages are also published
 * @param timeoutMillis for one answer of the target
 */
public record SinkConfig(
        String name,
        List<TopicFilter> topics,
        boolean retained,
        int parallel,
        WhenFull whenFull,
        long queueMessagesMax,
        long queueBytesMax,
        Batch batch,
        Optional<Topic> deadLetters,
        DeadLetterLimits deadLetterLimits,
        long retryMillisMax,
        long timeoutMillis,
        SinkLogin login,
        RuleConfig rule,
        TargetConfig target) {
    public static final int PARALLEL_MAX = 32;

    private static final Pattern ATTRIBUTES = Pattern.compile("(?<![\\w.])attributes\\b");

    private static final Pattern IGNORES_OUTPUTS =
            Pattern.compile("!startsWith\\(client, *([\"'])\\$sink/\\1\\)\\s*(&&|$)");

    /** Whether it publishes, or uses keys or template fields that only rules have. */
    public boolean isRule() {
        return !rule.isEmpty()
                || target instanceof PublishConfig
                || target.templates()
                        .flatMap(template -> template.fields().stream())
                        .map(Field::kind)
                        .anyMatch(
                                kind -> kind == Field.Kind.EXPRESSION || kind == Field.Kind.LEVELS);
    }

    /** Whether the sink publishes, and its {@code where} keeps it out of every loop. */
    public boolean ignoresOutputs() {
        return target instanceof PublishConfig
                && IGNORES_OUTPUTS.matcher(rule.where().orElse("")).lookingAt();
    }

    /** Whether an output on that topic would return to its own queue. */
    public boolean readsOwnOutput(Topic topic) {
        return topics.stream().anyMatch(own -> TopicSets.matches(own.pattern(), topic.name()))
                && !ignoresOutputs();
    }

    /** Whether it needs the expression library. */
    public boolean hasExpressions() {
        return !rule.isEmpty() || expressions().findAny().isPresent();
    }

    /** Whether its queue has to store the attributes of publishers. */
    public boolean readsAttributes() {
        return expressions().anyMatch(each -> ATTRIBUTES.matcher(each).find());
    }

    /** Only a rule has any: in another sink, {@code ${payload.pm>10}} names a member. */
    private Stream<String> expressions() {
        return isRule()
                ? Stream.concat(rule.expressions(), RuleConfig.expressionsIn(target))
                : Stream.empty();
    }

    /**
     * The limits of one write to the target.
     *
     * @param ageMillisMax how long the first message waits for more
     */
    public record Batch(int messagesMax, long bytesMax, long ageMillisMax) {}

    /** The limits of each queue's dead-letter queue. */
    public record DeadLetterLimits(long messagesMax, long bytesMax) {
        public boolean enabled() {
            return messagesMax > 0;
        }

        /**
         * Whether either limit is reached. The last message may exceed the byte limit, so that an
         * empty queue accepts any message.
         */
        public boolean reachedBy(long messages, long bytes) {
            return messages >= messagesMax || bytes >= bytesMax;
        }
    }
}
