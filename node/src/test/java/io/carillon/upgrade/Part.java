package io.carillon.upgrade;

import io.carillon.testing.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** One kind of stored state: how to create it, and how to verify it after an upgrade. */
interface Part {
    /** All parts, in the order in which they are stored and verified. */
    List<Part> ALL =
            List.of(
                    new Logins(),
                    new Bans(),
                    new Sessions(),
                    new Subscriptions(),
                    new Queues(),
                    new Deliveries(),
                    new Publications(),
                    new SharedSubscriptions(),
                    new RetainedMessages(),
                    new Wills(),
                    new BridgeQueue(),
                    new SinkBacklogs(),
                    new ManagedAccess(),
                    new ManagedSink(),
                    new ManagedBridge(),
                    new WorkQueueJobs(),
                    new RetriedJobs(),
                    new Revocations(),
                    new UndoHistory(),
                    new WithheldMessages(),
                    new StreamHistory(),
                    new GrownPartitions(),
                    new StreamConsumers(),
                    new ClientAttributes(),
                    new ClientCertificates(),
                    new ImportedHashes(),
                    new StreamOrigins(),
                    new BlockedKeys(),
                    new Tenants(),
                    new StoredLimits(),
                    new BlockedRule(),
                    new BridgedStatuses(),
                    new SuspendedWills(),
                    new UnfinishedReplay(),
                    new ExpiringMessages(),
                    new GrownWindow(),
                    new FullSink(),
                    new PresenceEvents(),
                    new DelayedPublishes(),
                    new EvictedFleet());

    /** The first release whose archives contain this part. */
    default Release since() {
        return Release.FIRST;
    }

    /** The settings that this part needs. Their files belong in the given directory. */
    default List<String> settings(Path folder) throws IOException {
        return List.of();
    }

    /** The part's name in test reports. */
    default String title() {
        return getClass().getSimpleName();
    }

    /** Makes the nodes store this part's state. */
    void store(Nodes nodes) throws IOException;

    /**
     * Creates the state that exists only while clients are connected. The nodes are killed next.
     */
    default void storeConnected(Nodes nodes) throws IOException {}

    /**
     * Makes a cluster store the state that exists only while a node hangs. The backup is already
     * taken.
     */
    default void storeInterrupted(Nodes nodes) throws IOException {}

    /** Checks all its state, and continues to use it. */
    void find(Nodes nodes) throws IOException;
}
