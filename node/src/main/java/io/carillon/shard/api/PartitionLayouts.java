package io.carillon.shard.api;

import io.carillon.loop.AnyThread;
import io.carillon.metadata.Capability;
import io.carillon.metadata.MetadataRow;
import io.carillon.metadata.MetadataStore;
import io.carillon.metadata.MetadataTable;
import io.carillon.metadata.MetadataWrite;
import io.carillon.mqtt.packet.Topic;
import io.carillon.record.SelectedMember.AmongPartitions;
import io.carillon.topic.PartitionAddress;
import io.carillon.topic.Partitions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * This node's view of the work queues and sinks that have gained partitions. Leaders advance their
 * rows by compare-and-set.
 */
@AnyThread
public final class PartitionLayouts {
    /** By {@link PartitionedConsumer#name}. A row is deleted with its definition. */
    public static final MetadataTable TABLE = MetadataTable.global("partition-layouts");

    /** Nothing ever grows. */
    public static final PartitionLayouts NONE = new PartitionLayouts(null);

    private final @Nullable MetadataStore store;
    private volatile Map<String, PartitionedConsumer> consumers = Map.of();
    private volatile List<Grown> grown = List.of();

    /** Changes that wait for a consumer's write in flight. Guarded by this. */
    private final Map<String, List<UnaryOperator<PartitionLayout>>> pending = new HashMap<>();

    private record Grown(PartitionedConsumer consumer, long id, int base, AmongPartitions choice) {}

    public PartitionLayouts(@Nullable MetadataStore store) {
        this.store = store;
    }

    /** To be called after each change of a definition or of {@link #TABLE}. */
    public void declare(List<PartitionedConsumer> all) {
        List<Grown> next = new ArrayList<>();
        for (PartitionedConsumer each : all) {
            PartitionLayout layout = of(each.name(), 1);
            if (layout.count() > layout.base()) {
                next.add(
                        new Grown(
                                each,
                                PartitionAddress.consumerId(each.name()),
                                layout.base(),
                                new AmongPartitions(
                                        AmongPartitions.PREFIX + each.name(), layout.count())));
            }
        }
        grown = next;
        consumers = all.stream().collect(Collectors.toMap(PartitionedConsumer::name, each -> each));
    }

    /** {@code base} applies if it has never grown. */
    public PartitionLayout of(String consumer, int base) {
        return decode(row(consumer), base);
    }

    private @Nullable MetadataRow row(String consumer) {
        return store == null ? null : store.local(TABLE).get(consumer);
    }

    private static PartitionLayout decode(@Nullable MetadataRow row, int base) {
        return row == null ? PartitionLayout.initial(base) : PartitionLayout.decode(row.value());
    }

    /** Whether a work queue or sink that can gain partitions gets the topic. */
    public boolean mayRepartition(Topic topic) {
        return store != null
                && !consumers.isEmpty()
                && store.features().allows(Capability.SPREAD_PARTITIONS)
                && consumers.values().stream().anyMatch(each -> each.matches(topic));
    }

    /** For rows in which no picks mean no choice: marks the choice of the original partitions. */
    public SharedSelection explicit(Topic topic, SharedSelection selection) {
        return selection.isEmpty() && mayRepartition(topic)
                ? SharedSelection.again(List.of(new AmongPartitions(AmongPartitions.PREFIX, 1)))
                : selection;
    }

    /** Adds the current counts, so that a repetition of the message goes to the same partitions. */
    public SharedSelection pin(Topic topic, SharedSelection selection) {
        if (grown.isEmpty()) {
            return selection;
        }
        List<SharedSelection.One> all = new ArrayList<>(selection.each());
        for (Grown each : grown) {
            if (each.consumer().matches(topic)) {
                all.add(new SharedSelection.One(each.choice(), null));
            }
        }
        return new SharedSelection(all, selection.complete());
    }

    /** Chooses the message's partition in each consumer that has grown. */
    public Publication address(Publication publication, SharedSelection selection) {
        if (grown.isEmpty()) {
            return publication;
        }
        List<PartitionAddress> addresses = new ArrayList<>();
        for (Grown each : grown) {
            if (each.consumer().matches(publication.message().topic())) {
                int count = countFor(each, selection);
                addresses.add(
                        new PartitionAddress(
                                each.id(),
                                Partitions.indexOf(
                                        each.consumer().keyHash(publication), each.base(), count),
                                count));
            }
        }
        return addresses.isEmpty() ? publication : publication.addressedTo(addresses);
    }

    private static int countFor(Grown consumer, SharedSelection selection) {
        AmongPartitions current = consumer.choice();
        for (SharedSelection.One one : selection.each()) {
            if (one.selected() instanceof AmongPartitions(String name, int count)
                    && name.equals(current.sharedFilter())) {
                return Math.min(count, current.count()); // it may have been created again
            }
        }
        return selection.complete() ? consumer.base() : current.count();
    }

    /** Starts to add the partitions that the definition asks for. */
    public void grow(String consumer, int base) {
        if (store != null
                && store.features().allows(Capability.SPREAD_PARTITIONS)
                && wanted(consumer) > of(consumer, base).target()) {
            change(consumer, base, layout -> layout.growingTo(wanted(consumer)));
        }
    }

    public int wanted(String consumer) {
        PartitionedConsumer declared = consumers.get(consumer);
        return declared == null ? 0 : declared.partitions();
    }

    /** A partition has done what that layout awaits. Repeat it while the layout still does. */
    public void report(String consumer, int index, PartitionLayout seen) {
        change(consumer, seen.base(), layout -> layout.withReport(index, seen));
    }

    /** Completes once no node routes by an earlier layout. */
    public CompletableFuture<?> fence() {
        return Objects.requireNonNull(store).fenceLaggingNodes();
    }

    private synchronized void change(
            String consumer, int base, UnaryOperator<PartitionLayout> change) {
        boolean idle = !pending.containsKey(consumer);
        pending.computeIfAbsent(consumer, _ -> new ArrayList<>()).add(change);
        if (idle) {
            write(consumer, base);
        }
    }

    private synchronized void write(String consumer, int base) {
        MetadataStore metadata = Objects.requireNonNull(store);
        List<UnaryOperator<PartitionLayout>> changes =
                Objects.requireNonNull(pending.remove(consumer));
        MetadataRow row = row(consumer);
        PartitionLayout before = decode(row, base);
        PartitionLayout next = before;
        for (UnaryOperator<PartitionLayout> change : changes) {
            next = change.apply(next);
        }
        if (!next.equals(before) && metadata.isCurrent()) {
            pending.put(consumer, new ArrayList<>());
            var _ =
                    metadata.commit(
                                    MetadataWrite.put(TABLE, consumer, next.encode())
                                            .ifRevision(
                                                    row == null
                                                            ? MetadataWrite.ABSENT
                                                            : row.revision()))
                            .whenComplete((_, _) -> write(consumer, base));
        }
    }
}
