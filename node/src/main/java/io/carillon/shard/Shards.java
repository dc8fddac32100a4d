package io.carillon.shard;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.replication.ReplicatedLog;
import io.carillon.loop.Loop;
import io.carillon.loop.TimeOfDay;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.record.ShardHash;
import io.carillon.record.ShardRecord;
import io.carillon.session.SessionCommand;
import io.carillon.session.Watcher;
import io.carillon.shard.admin.LeaderAdmin;
import io.carillon.shard.admin.LoadedClients;
import io.carillon.shard.api.AttachRequest;
import io.carillon.shard.api.ConsumerLag;
import io.carillon.shard.api.DiskSpace;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.PublishRights;
import io.carillon.shard.api.QueueKind;
import io.carillon.shard.api.ReattachRequest;
import io.carillon.shard.api.Receipt;
import io.carillon.shard.api.RetainedPage;
import io.carillon.shard.api.RetainedQuery;
import io.carillon.shard.api.RetainedSource;
import io.carillon.shard.api.RouteAnnouncer;
import io.carillon.shard.api.SessionOwner;
import io.carillon.shard.api.ShardFeatures;
import io.carillon.shard.api.ShardMessage;
import io.carillon.shard.api.ShardMetrics;
import io.carillon.shard.api.ShardRouter;
import io.carillon.shard.api.ShardSettings;
import io.carillon.shard.api.ShardSize;
import io.carillon.shard.api.Whereabouts;
import io.carillon.shard.api.WillCopy;
import io.carillon.shard.retained.AuthorizedRetained;
import io.carillon.shard.retained.RetainedLocator;
import io.carillon.shard.state.SessionQuota;
import io.carillon.shard.state.SessionShares;
import io.carillon.storage.StoreView;
import io.carillon.stream.client.StreamClient;
import io.carillon.stream.partition.PartitionId;
import io.carillon.stream.partition.PartitionRequest;
import io.carillon.stream.partition.PartitionResponse;
import io.carillon.topic.Targets;
import io.carillon.topic.TopicTrie;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The entry point to this node's shards, for connections and the router. Each call is posted to the
 * responsible shard's loop. Thread-safe, and no call blocks.
 */
public final class Shards implements SessionOwner, RetainedSource {
    private final ReplicatedLog<ShardRecord> log;
    private final Shard[] shards;
    private final ShardRequests[] requests;
    private final AtomicInteger stalledInboxes = new AtomicInteger();
    private final CompletableFuture<String> lost = new CompletableFuture<>();

    /**
     * The shard numbers, grouped by loop, so that a search passes through a loop's shards without a
     * wake-up.
     */
    private final List<Integer> all;

    private final ShardMetrics metrics;
    private final TimeOfDay clock;
    private final ShardSettings settings;
    private final RetainedLocator locator;
    private final StreamClient streams;
    private final DiskSpace diskSpace = new DiskSpace();
    private volatile @Nullable Watcher watcher;

    private Shards(
            ReplicatedLog<ShardRecord> log,
            int count,
            List<? extends Loop> loops,
            TimeOfDay clock,
            ShardSettings settings,
            ShardMetrics metrics) {
        this.clock = clock;
        this.settings = settings;
        this.log = log;
        this.shards = new Shard[count];
        this.requests = new ShardRequests[count];
        this.all =
                IntStream.range(0, count)
                        .boxed()
                        .sorted(Comparator.comparingInt(number -> number % loops.size()))
                        .toList();
        this.metrics = metrics;
        this.streams =
                new StreamClient(
                        loops.getLast(),
                        settings.features().streams(),
                        this::serve,
                        Math.min(
                                settings.pageBytesMax(),
                                count
                                        * Math.min(
                                                settings.memoryBytesMax(),
                                                StreamClient.PAGES_BYTES_MAX)));
        this.locator =
                new RetainedLocator(
                        count,
                        prefixes -> probeRetained(all, prefixes),
                        this::readInTurn,
                        task -> runAfterQueued(0, task));
    }

    /**
     * Creates a node's shards without opening them.
     *
     * @param count the number of shards, which is fixed for a data directory
     * @param loops the loops over which they are spread
     * @param firstLoop the first shard's delivery loop in the trie; the others follow it
     * @param views by shard, the leader's view of the store, including its uncommitted changes;
     *     called on the shard's loop once it is open
     * @param routeAnnouncer announces the trie's subscriptions to other nodes
     * @param publisher the router; not called before {@link #begin}
     * @param retained the retained messages of all shards on any node, or null if this node leads
     *     all
     * @param rights checked before a will or a retained message is sent
     */
    public static Shards of(
            int count,
            List<? extends Loop> loops,
            int firstLoop,
            ReplicatedLog<ShardRecord> log,
            IntFunction<StoreView> views,
            TopicTrie trie,
            RouteAnnouncer routeAnnouncer,
            Supplier<ShardRouter> publisher,
            @Nullable RetainedSource retained,
            PublishRights rights,
            TimeOfDay clock,
            ShardSettings settings,
            ShardMetrics metrics) {
        Shards shards = new Shards(log, count, loops, clock, settings, metrics);
        settings.features().streams().bind(shards.streams);
        SessionQuota sessionQuota =
                new SessionQuota(
                        settings.sessions(),
                        metrics.sessionBytes,
                        trie::routeBytes,
                        new SessionShares(metrics.tenants.meters(), metrics.sessions::get));
        RetainedSource everywhere =
                new AuthorizedRetained(retained == null ? shards : retained, rights);
        List<BackgroundLoad> loads =
                loops.stream().map(loop -> new BackgroundLoad(loop, clock::millis)).toList();
        for (int i = 0; i < count; i++) {
            ShardSite site =
                    new ShardSite(
                            i,
                            firstLoop + i,
                            loops.get(i % loops.size()),
                            clock,
                            log,
                            views,
                            trie,
                            routeAnnouncer,
                            publisher,
                            count,
                            sessionQuota,
                            shards.diskSpace,
                            rights,
                            () -> shards.watcher,
                            everywhere,
                            shards.streams,
                            settings,
                            metrics);
            shards.shards[i] =
                    new Shard(
                            site, loads.get(i % loops.size()), shards.stalledInboxes, shards.lost);
            shards.requests[i] = new ShardRequests(site, shards.shards[i]);
        }
        return shards;
    }

    /** Opens all shards. Completes once all are open, or fails if one can't be opened. */
    public CompletableFuture<Void> open() {
        return CompletableFuture.allOf(
                all.stream().map(this::open).toArray(CompletableFuture[]::new));
    }

    /**
     * Opens a shard of which this node has a replica. It serves requests once it leads.
     *
     * @return a future that completes once the shard is open
     */
    public CompletableFuture<Void> open(int number) {
        return shards[number].open();
    }

    /**
     * Completes with the reason if a standalone node finds, after a shard has opened, that it
     * cannot load its sessions.
     */
    public CompletableFuture<String> lost() {
        return lost.copy();
    }

    /** Runs the task once the shard has loaded its sessions, or is not led here. */
    public void whenLoaded(int number, Runnable task) {
        requests[number].postWhenLoaded(_ -> task.run(), task);
    }

    /** Whether no shard is still loading sessions. */
    public boolean areLoaded() {
        return Arrays.stream(shards).noneMatch(Shard::isIncomplete);
    }

    /** Returns the check that decides whether queues and retained messages may grow. */
    public DiskSpace diskSpace() {
        return diskSpace;
    }

    @Override
    public boolean recordsPublishers() {
        return settings.recordsPublishers();
    }

    /** Keeps the outputs of this node's rules in their outboxes while any backup asks for that. */
    public void holdRuleOutputs(String backup, boolean holds) {
        settings.ownQueues().holdOutputs(backup, holds);
    }

    @Override
    public boolean recordsAttributes() {
        return settings.ownQueues().anyReadsAttributes();
    }

    /** Whether that shard has the queue of a bridge that forwards the topic. */
    public boolean bridges(int shard, Topic topic) {
        return settings.ownQueues().isBridged(topic, clientId -> number(clientId) == shard);
    }

    public ShardFeatures features() {
        return settings.features();
    }

    public boolean isClustered() {
        return settings.isClustered();
    }

    @Override
    public @Nullable String fullDisk() {
        return diskSpace.fullDisk();
    }

    /** Starts wills and expiries. Call it once, when all shards are open and the router exists. */
    public void begin() {
        for (Shard shard : shards) {
            shard.inbox().execute(shard::begin);
        }
    }

    /** Sets the watcher of drops, or removes it if it is null. */
    public void watch(@Nullable Watcher next) {
        watcher = next;
    }

    /** Runs a short admin task on a shard's loop. Fails with {@code NotLeader} on a follower. */
    public <T extends @Nullable Object> CompletableFuture<T> admin(
            int number, Function<LeaderAdmin, T> task) {
        return requests[number].call(
                (leader, done) -> done.complete(task.apply(leader.supervision())));
    }

    /** The same for one session. That of a sink or bridge does not wait for the devices to load. */
    public <T extends @Nullable Object> CompletableFuture<T> admin(
            String clientId, Function<LeaderAdmin, T> task) {
        int number = number(clientId);
        return QueueKind.isEvictable(clientId)
                ? admin(number, task)
                : requests[number].callWhileLoading(
                        (leader, done) -> done.complete(task.apply(leader.supervision())));
    }

    /**
     * Like {@link #admin}, but for lists, which wait for no load: it fails with {@code NotLeader}
     * until the shard {@link #isServing}, and sessions may still be deferred when the task runs.
     */
    public <T extends @Nullable Object> CompletableFuture<T> inspect(
            int number, Function<LeaderAdmin, T> task) {
        return requests[number].callIfServing(
                (leader, done) -> done.complete(task.apply(leader.supervision())));
    }

    /** Whether this node leads the shard and has read its rows. */
    public boolean isServing(int number) {
        return shards[number].isServing();
    }

    /** Null unless this node leads the shard and has loaded all its sessions. */
    public @Nullable LoadedClients loadedClients(int number) {
        return shards[number].loadedClients();
    }

    /** Like {@link #admin}, but completes once the shard's changes so far are committed. */
    public <T extends @Nullable Object> CompletableFuture<T> adminCommit(
            String clientId, Function<LeaderAdmin, T> task) {
        return adminCommit(number(clientId), task);
    }

    public <T extends @Nullable Object> CompletableFuture<T> adminCommit(
            int number, Function<LeaderAdmin, T> task) {
        return requests[number].call((leader, done) -> leader.supervision().commit(task, done));
    }

    public StreamClient streams() {
        return streams;
    }

    /** Serves a request for a stream's partition. Fails with {@code NotLeader} on a follower. */
    public CompletableFuture<PartitionResponse> serve(
            PartitionId partition, PartitionRequest request) {
        return requests[partition.shard(count())].call(
                (leader, done) -> leader.streams().serve(partition, request, done));
    }

    public Imports imports() {
        return new Imports(this);
    }

    Shard shard(int number) {
        return shards[number];
    }

    ShardRequests to(int number) {
        return requests[number];
    }

    public int count() {
        return shards.length;
    }

    /** The mean number of loaded sessions in the shards led here. */
    public long sessionsPerShard() {
        return (metrics.sessions.get() - metrics.sessionsEvicted.get())
                / Math.max(1, metrics.shardsLed.get());
    }

    /** How many messages and commands a shard has received on this node. */
    public long requests(int number) {
        return shards[number].inbox().requests();
    }

    public ShardMetrics metrics() {
        return metrics;
    }

    @Override
    public void attach(AttachRequest request) {
        int number = number(request.clientId());
        runAfterQueued(number, () -> requests[number].attachNow(request));
    }

    /** Announces a connection that an earlier leader attached; see {@link ReattachRequest}. */
    public void reattach(ReattachRequest request) {
        of(request.clientId())
                .post(
                        leader -> leader.reattach(request),
                        () -> ShardRequests.ledElsewhere(request.channel()));
    }

    /**
     * Runs the task on the shard's loop once it is decided which of the node's announced
     * connections are attached, and the others have been told to close. The task never runs if this
     * node does not lead the shard, or stops leading it.
     */
    public void confirm(int number, NodeId node, Runnable then) {
        requests[number].postWhenLoaded(leader -> leader.confirm(node, then), () -> {});
    }

    /**
     * Finds the node of a client's clean session. The client counts as absent only if all members
     * have reported their connections.
     */
    public CompletableFuture<Whereabouts> locate(String clientId, Set<NodeId> members) {
        CompletableFuture<Whereabouts> found = new CompletableFuture<>();
        of(clientId)
                .post(
                        leader -> found.complete(leader.locate(clientId, members)),
                        () -> found.complete(Whereabouts.Plain.UNKNOWN));
        return found;
    }

    @Override
    public void execute(String clientId, long attachment, SessionCommand command) {
        execute(clientId, attachment, command, null);
    }

    /**
     * Forwards a command, with a receipt for a {@link SessionCommand.Detach}.
     *
     * @param receipt completed once the end is durable, or with {@code NOT_LEADER} if it must be
     *     resent to the next leader
     */
    public void execute(
            String clientId, long attachment, SessionCommand command, @Nullable Receipt receipt) {
        of(clientId)
                .post(receipt, leader -> leader.execute(clientId, attachment, command, receipt));
    }

    /**
     * Queues a publication for durable sessions of one shard. Calls from one thread are handled in
     * order.
     *
     * @param targets the receivers
     * @param receipt told when it is stored; may be null
     */
    public void enqueue(
            int number, Publication publication, Targets targets, @Nullable Receipt receipt) {
        requests[number].post(
                publication.message(),
                receipt,
                leader -> leader.enqueue(publication, targets, receipt));
    }

    /**
     * Submits a publication to one shard. The calls of one thread keep their order.
     *
     * @param receipt gets the outcome, which is {@code NOT_LEADER} if this node cannot accept it
     *     now; null if no caller waits
     */
    public void submit(int number, ShardMessage shardMessage, @Nullable Receipt receipt) {
        if (receipt == null && shards[number].inbox().isFull()) {
            metrics.refused.increment();
            return;
        }
        requests[number].post(
                shardMessage.publication().message(),
                receipt,
                leader -> leader.receive(shardMessage, receipt));
    }

    /** Returns the size of a shard, or zero if this node does not lead it. */
    public CompletableFuture<ShardSize> size(int number) {
        return CompletableFuture.supplyAsync(shards[number]::size, shards[number].inbox());
    }

    /** Runs the task on a shard's loop, after all earlier requests. */
    public void runAfterQueued(int number, Runnable task) {
        shards[number].inbox().execute(task);
    }

    /** Ends a connection whose node has left. Thread-safe. */
    public void vanished(String clientId, long attachment) {
        of(clientId).post(leader -> leader.vanished(clientId, attachment), () -> {});
    }

    /** Publishes a copy of a will. Thread-safe. */
    public void publish(WillCopy will) {
        will.publish(shards[0].router());
    }

    public void retain(Publication publication, @Nullable Receipt receipt) {
        of(publication.message().topic().name())
                .post(receipt, leader -> leader.intake().retain(publication, receipt));
    }

    /** {@inheritDoc} One shard, or all for a wildcard. */
    @Override
    public RetainedQuery retained(TopicFilter filter) {
        if (filter.hasWildcard()) {
            return new RetainedQuery(filter, all, null);
        }
        return new RetainedQuery(filter, List.of(number(filter.pattern())), null);
    }

    /** {@inheritDoc} The sink is called on a shard's loop. */
    @Override
    public void read(RetainedQuery query, Consumer<RetainedPage> sink) {
        locator.read(query, sink);
    }

    /** See {@link RetainedLocator.Probe}. Shards that are not led here are left out. */
    public CompletableFuture<Map<Integer, BitSet>> probeRetained(
            List<Integer> numbers, long[] prefixes) {
        Map<Integer, BitSet> hits = new ConcurrentHashMap<>();
        CompletableFuture<?>[] probes = new CompletableFuture<?>[numbers.size()];
        for (int i = 0; i < probes.length; i++) {
            int number = numbers.get(i);
            probes[i] =
                    requests[number]
                            .<BitSet>call(
                                    (leader, done) ->
                                            done.complete(leader.retained().probe(prefixes)))
                            .thenAccept(found -> hits.put(number, found));
        }
        return CompletableFuture.allOf(probes).handle((_, _) -> hits);
    }

    private void readInTurn(RetainedQuery query, Consumer<RetainedPage> sink) {
        readLed(
                query,
                found -> {
                    RetainedPage page = found == null ? RetainedPage.unavailable(query) : found;
                    RetainedQuery next = page.next();
                    if (!page.stalled()
                            && page.rows().isEmpty()
                            && next != null
                            && next.after() == null) {
                        readInTurn(next, sink); // skip empty shards without returning to the reader
                    } else {
                        sink.accept(page);
                    }
                });
    }

    /**
     * Like {@link #read}, but the page is null if this node does not lead the shard.
     *
     * @param sink called once, on the shard's loop
     */
    public void readLed(RetainedQuery query, Consumer<@Nullable RetainedPage> sink) {
        runAfterQueued(query.shard(), () -> sink.accept(requests[query.shard()].read(query)));
    }

    @Override
    public ConsumerLag consumerLag() {
        return metrics.consumerLag;
    }

    @Override
    public boolean congested() {
        return log.congested() || stalledInboxes.get() > 0;
    }

    @Override
    public void expectBatch(long number) {
        log.expectBatch(number);
    }

    private ShardRequests of(String key) {
        return requests[number(key)];
    }

    /**
     * Returns the shard of a client ID or topic. The mapping must never change, because stored data
     * depends on it.
     */
    public int number(String key) {
        return number(key, shards.length);
    }

    public static int number(String key, int count) {
        return ShardHash.shardOf(key, count);
    }

    public TimeOfDay clock() {
        return clock;
    }
}
