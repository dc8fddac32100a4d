package io.carillon.shard.api;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.topic.Subscriber;
import io.carillon.topic.Targets;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * Makes the subscribers of one loop end up with the value that the retained store has. In a
 * cluster, the writes of different publishers may reach them in another order than the store. So
 * when a topic's publisher changes, the topic is read, and a stored value that was overwritten here
 * is delivered again. Not thread-safe.
 */
public final class RetainedConflicts {
    /**
     * Limits both the tracked topics and the open conflicts. The least recently written topics are
     * forgotten, and further conflicts are not checked.
     */
    private static final int TOPICS_MAX = 1_024;

    private static final int OVERWRITTEN_MAX = 64;

    /** The conflicts of this period share one barrier. */
    private static final long BATCH_MILLIS = 50;

    /** The loop. It runs all tasks on its thread. */
    public interface Host {
        void schedule(long millis, Runnable task);

        /** Callable from any thread. */
        void post(Runnable task);

        /** Posts the task once the retained messages that were delivered by now are stored. */
        void afterStored(Runnable task);

        void redeliver(Targets targets, Message stored);
    }

    /** Hashes of a delivered message, and its number among those of this loop. */
    private record Write(int publisher, int payload, long number) {}

    private static final class Conflict {
        final LinkedHashSet<Integer> overwritten = new LinkedHashSet<>();
        Write last;
        Targets targets = Targets.NONE;
        boolean reading;

        Conflict(Write last) {
            this.last = last;
        }
    }

    private final Host host;
    private final RetainedSource store;

    /** The last write by topic hash; a collision only costs a read. */
    private final LinkedHashMap<Integer, Write> recent = new LinkedHashMap<>();

    private final Map<Topic, Conflict> conflicts = new LinkedHashMap<>();
    private long delivered;
    private long storedUpTo;
    private boolean scheduled;

    public RetainedConflicts(Host host, RetainedSource store) {
        this.host = host;
        this.store = store;
    }

    /** A message with the retain flag goes to these subscribers. */
    public void delivered(Publication publication, Targets targets) {
        if (targets.size() == 0 || targets.any().sharedFilter() != null) {
            return;
        }
        note(
                publication.message().topic(),
                writer(publication),
                checksum(publication.message()),
                targets);
    }

    /**
     * Handles a write that was delivered before, and is now routed again. The store may get it only
     * now, after another publisher's write that these subscribers got later.
     */
    public void repeated(Publication publication, Targets targets) {
        Topic topic = publication.message().topic();
        Write last = recent.get(topic.name().hashCode());
        if (last != null && last.publisher() != writer(publication)) {
            delivered(publication, targets);
            note(topic, last.publisher(), last.payload(), targets);
        }
    }

    /**
     * Reports subscribers that may lack the stored value. They get it as after a conflict, so that
     * it does not overtake earlier writes that are still on their way here.
     */
    public void doubt(Message stored, Targets targets) {
        int payload = checksum(stored);
        note(stored.topic(), -1, payload, targets);
        note(stored.topic(), -2, ~payload, targets);
        if (!conflicts.containsKey(stored.topic())) {
            host.redeliver(targets, stored);
        }
    }

    private void note(Topic topic, int publisher, int payload, Targets targets) {
        Write write = new Write(publisher, payload, ++delivered);
        Write previous = recent.putLast(topic.name().hashCode(), write);
        if (recent.size() > TOPICS_MAX) {
            recent.pollFirstEntry();
        }
        if (previous != null
                && previous.publisher() != write.publisher()
                && conflicts.size() < TOPICS_MAX) {
            conflicts.computeIfAbsent(topic, _ -> new Conflict(previous));
        }
        Conflict conflict = conflicts.get(topic);
        if (conflict != null) {
            // A publisher's own writes are in order, so only the last of a run can be the stored
            // one.
            if (conflict.last.publisher() != write.publisher()) {
                conflict.overwritten.addLast(conflict.last.payload());
            }
            if (conflict.overwritten.size() > OVERWRITTEN_MAX) {
                conflict.overwritten.removeFirst();
            }
            conflict.last = write;
            conflict.targets = targets;
            scheduleCheck();
        }
    }

    /**
     * Whether a client's write could reach the store before another publisher's that this loop has
     * delivered.
     */
    public boolean couldOvertake(Topic topic, String clientId) {
        Write last = recent.get(topic.name().hashCode());
        return last != null
                && last.number() > storedUpTo
                && (last.publisher() | 1) != (clientId.hashCode() << 1 | 1);
    }

    /** Runs the task once the writes delivered by now are stored, or the wait times out. */
    public void afterStored(Runnable task) {
        long upTo = delivered;
        host.afterStored(
                () -> {
                    storedUpTo = Math.max(storedUpTo, upTo);
                    task.run();
                });
    }

    private void scheduleCheck() {
        if (!scheduled) {
            scheduled = true;
            long upTo = delivered;
            host.schedule(BATCH_MILLIS, () -> afterStored(() -> check(upTo)));
        }
    }

    /** Reads the stored value of each conflicting topic, except those still being written. */
    private void check(long upTo) {
        scheduled = false;
        conflicts.forEach(
                (topic, conflict) -> {
                    Write last = conflict.last;
                    if (last.number() > upTo) {
                        scheduleCheck();
                    } else if (!conflict.reading) {
                        conflict.reading = true;
                        store.read(
                                store.retained(TopicFilter.of(topic.name())),
                                page -> host.post(() -> resolve(topic, conflict, last, page)));
                    }
                });
    }

    private void resolve(Topic topic, Conflict conflict, Write last, RetainedPage page) {
        conflict.reading = false;
        if (page.stalled() || !conflict.last.equals(last)) {
            scheduleCheck();
            return;
        }
        conflicts.remove(topic);
        Message stored =
                page.rows().isEmpty()
                        ? Message.of(topic, new byte[0])
                        : page.rows().getFirst().message();
        int payload = checksum(stored);
        // Only an overwritten value needs a correction. Any other is still on its way here.
        if (payload != last.payload() && conflict.overwritten.contains(payload)) {
            // Record it under another publisher, so that a further late write of the last one is a
            // conflict too.
            recent.replace(
                    topic.name().hashCode(), new Write(~last.publisher(), payload, last.number()));
            host.redeliver(conflict.targets, stored);
        }
    }

    /**
     * Skips subscriptions with No Local, because the stored value could be the subscriber's own.
     */
    public static void forCorrectable(Targets targets, Consumer<Subscriber> action) {
        targets.forEach(
                target -> {
                    if (target.forPublisher(target.subscriber().clientId()) != null) {
                        action.accept(target.subscriber());
                    }
                });
    }

    /**
     * Identifies a writer. A client's QoS 2 messages may take another path, so they count apart.
     */
    private static int writer(Publication publication) {
        return Objects.hashCode(publication.publisherId()) << 1
                | (publication.qos() == QoS.EXACTLY_ONCE ? 1 : 0);
    }

    public static int checksum(Message message) {
        CRC32C crc = new CRC32C();
        crc.update(message.payload());
        return (int) crc.getValue();
    }
}
