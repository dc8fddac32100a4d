package io.carillon.simulation.random.check;

import io.carillon.simulation.random.history.Check;
import io.carillon.simulation.random.history.Findings;
import io.carillon.simulation.world.SimNode;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/**
 * Checks that the collections and counters of work in progress are empty once everything is
 * deleted. A leak in one of them would take days to reach its limit, and then stall the node.
 */
final class Leftovers {
    /** Each line has a class and its fields. Names that no longer exist are ignored. */
    private static final String IN_PROGRESS =
            """
            AccessReview lookups sweeps
            Applier ownApplied
            Backlogs stages
            Blocks changed open
            Broadcasts blocks heapBytes pending pendingByPublisher pinnedBytes
            ConnectAdmission inFlight queued settling
            CutBack cuts
            DeferredPublications waiting waitingBytes
            DeferredSessions reattaches
            DeliveryBudget backlog
            DeliveryGate waiting waitingBytes
            DeliverySender inFlight unsent
            DeliveryStream bytes
            EvictedSessions routed
            EvictedStore otherRows progress removed updated
            Evictor awaitingFinalize ended reloaded
            ExactlyOncePublishes held heldBytes
            FanOut filters
            HeldAcknowledgements bytes held
            HeldQos0 bytes counts byPublisher
            HoldingQueues all byGroup
            JobStore cachedBytes
            JobTable dead delayed heapBytes jobs
            Journal waiters
            Loans loans
            LocatingQueue byPublisher bytes storing
            LostConnections held
            LoopMemory backlogBytes lookaheadBytes unfinishedBytes
            OutboxPublisher batch unanswered
            OutboxSender inflight inflightBytes unsent
            PageMemory keptBytes transitBytes
            PageScheduler overdue queued
            PartitionOrder heldBytes publishers waiting
            PendingCommits publicationsWaiting
            PendingRetained waiting
            PublishGate behind behindWill waiting waitingBytes
            PublisherBrake held
            QueueMemory queuedBytes queues references usedBytes
            QueueTail bytes entries
            ReadAccess histories historyBytes
            ReadAhead bytes messages
            RemoteClients broken departures
            RemoteRetained windows
            RetainedConflicts conflicts
            RetainedLocator waiting
            RollCall waiting
            RuleOutbox bytes changes inputs
            SendScheduler due
            ShardInbox held stalledInboxes
            ShardMetrics subscriptionsEvicted
            SpilledJobs byKey bytes failures
            StickyBacklog held shares stuck
            StoredQueues pins readAheadBytes statuses
            StreamReaders awaitingStart unconfirmed
            SummaryPages transitional
            TenantHoldings held
            WorkerPool byAttachment workers
            """;

    private static final ClassValue<List<Field>> FIELDS =
            new ClassValue<>() {
                @Override
                protected List<Field> computeValue(Class<?> type) {
                    List<String> names =
                            IN_PROGRESS
                                    .lines()
                                    .filter(line -> line.startsWith(type.getSimpleName() + " "))
                                    .flatMap(line -> Stream.of(line.split(" ")))
                                    .toList();
                    return Stream.of(type.getDeclaredFields())
                            .filter(each -> names.contains(each.getName()))
                            .filter(Field::trySetAccessible)
                            .toList();
                }
            };

    private Leftovers() {}

    static void check(Object part, SimNode node, Findings findings) {
        // All loops share one thread here, so a leaked lock blocks none of them.
        if (part instanceof ReentrantLock lock && lock.isLocked()) {
            findings.report(Check.BASELINE, node, "is idle, but holds a lock");
        }
        for (Field field : FIELDS.get(part.getClass())) {
            long left =
                    switch (HeapCensus.read(field, part)) {
                        case Collection<?> collection -> collection.size();
                        case Map<?, ?> map -> map.size();
                        case Number number -> number.longValue();
                        case null, default -> 0;
                    };
            if (left != 0) {
                findings.report(
                        Check.BASELINE,
                        node,
                        "is idle, but",
                        part.getClass().getSimpleName() + "." + field.getName(),
                        "has",
                        left);
            }
        }
    }
}
