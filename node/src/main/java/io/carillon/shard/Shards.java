package io.carillon.shard;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.replication.ReplicatedLog;
import io.carillon.loop.Loop;
import io.carillon.loop.TimeOfDay;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.record.ShardHash;
import io.carillon.record.ShardRecord;
import io.carillon.session.SessionCommand;
import io.carillon.session.Watcher;
import io.carillon.shard.api.AttachRequest;
import io.carillon.shard.api.ClientChannel;
import io.carillon.shard.api.ConsumerLag;
import io.carillon.shard.api.DiskSpace;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.PublishRights;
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
import io.carillon.storage.StoreView;
import io.carillon.stream.client.StreamClient;
import io.carillon.stream.partition.PartitionId;
import io.carillon.stream.partition.PartitionRequest;
import io.carillon.stream.partition.PartitionResponse;
import io.carillon.topic.Targets;
import io.carillon.topic.TopicTrie;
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
 * All shards of the node, as connections and the router reach them: each call is posted to the loop
 * of the shard that decides. Any thread may call; no call blocks.
 */
public final class Shards implements SessionOwner, RetainedSource {
    private final ReplicatedLog<ShardRecord> log;
    private final Shard[] shards;
    private final AtomicInteger stalledInboxes = new AtomicInteger();

    /** Those of one loop stand together: a search goes through them without a wake-up. */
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
     * The shards of a node, none of them open yet.
     *
     * @param count how many there are; fixed for a data directory
     * @param loops the loops that they are spread over
     * @param firstLoop the delivery loop of the first shard in the trie; the others follow
     * @param views what the leader of each shard reads, with what it has appended; asked for on the
     *     shard's loop once it is open
     * @param routeAnnouncer tells other nodes what is subscribed to in the trie
     * @param publisher the router; asked for after {@link #begin}
     * @param retained the retained messages of all shards, wherever they are led; null if this node
     *     leads all
     * @param rights asked before a will or a retained message goes out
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
                new SessionQuota(settings.sessions(), metrics.sessionBytes, trie::routeBytes);
        RetainedSource everywhere =
                new AuthorizedRetained(retained == null ? shards : retained, rights);
        for (int i = 0; i < count; i++) {
            shards.shards[i] =
                    new Shard(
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
                                    metrics),
                            shards.stalledInboxes);
        }
        return shards;
    }

    /** Opens all shards; completes once each is open, or with the cause why one can't be. */
    public CompletableFuture<Void> open() {
        return CompletableFuture.allOf(
                all.stream().map(this::open).toArray(CompletableFuture[]::new));
    }

    /**
     * Opens one shard: this node has a replica of it. It serves from when it leads.
     *
     * @return completes once it is open, or with the cause why it can't be
     */
    public CompletableFuture<Void> open(int number) {
        return shards[number].open();
    }

    /** Runs the task once the shard has loaded its sessions, or is not led here. */
    public void whenLoaded(int number, Runnable task) {
        shards[number].postWhenLoaded(_ -> task.run(), task);
    }

    /** Prepares this process for a fast first load, using an open replica. */
    public void warmUp(int number) {
        shards[number].warmUp();
    }

    /** Whether queues and retained messages may grow. */
    public DiskSpace diskSpace() {
        return diskSpace;
    }

    @Override
    public boolean recordsPublishers() {
        return settings.recordsPublishers();
    }

    /** Whether that shard has the queue of a bridge that forwards the topic. */
    public boolean bridges(int shard, Topic topic) {
        return settings.ownQueues().isBridged(topic, clientId -> number(clientId) == shard);
    }

    public ShardFeatures features() {
        return settings.features();
    }

    boolean isClustered() {
        return settings.isClustered();
    }

    @Override
    public @Nullable String fullDisk() {
        return diskSpace.fullDisk();
    }

    /** Starts wills and expiries; to be called once, when all is open and the router is there. */
    public void begin() {
        for (Shard shard : shards) {
            shard.inbox().execute(shard::begin);
        }
    }

    /** From now on this one hears of decisions, or nobody. */
    public void watch(@Nullable Watcher next) {
        watcher = next;
    }

    /** Runs a short admin task on a shard's loop. Fails with {@link NotLeader} on a follower. */
    public <T extends @Nullable Object> CompletableFuture<T> admin(
            int number, Function<LeaderAdmin, T> task) {
        return shards[number].call(
                (leader, done) -> done.complete(task.apply(leader.supervision())));
    }

    public <T extends @Nullable Object> CompletableFuture<T> admin(
            String clientId, Function<LeaderAdmin, T> task) {
        return admin(number(clientId), task);
    }

    /** Like {@link #admin}, but completes once the shard's changes so far are committed. */
    public <T extends @Nullable Object> CompletableFuture<T> adminCommit(
            String clientId, Function<LeaderAdmin, T> task) {
        return adminCommit(number(clientId), task);
    }

    public <T extends @Nullable Object> CompletableFuture<T> adminCommit(
            int number, Function<LeaderAdmin, T> task) {
        return shards[number].call((leader, done) -> leader.supervision().commit(task, done));
    }

    public StreamClient streams() {
        return streams;
    }

    /** Serves a request for a stream's partition. Fails with {@link NotLeader} on a follower. */
    public CompletableFuture<PartitionResponse> serve(
            PartitionId partition, PartitionRequest request) {
        return shards[partition.shard(count())].call(
                (leader, done) -> leader.streams().serve(partition, request, done));
    }

    /** Takes in the state of other brokers. */
    public Imports imports() {
        return new Imports(this);
    }

    Shard shard(int number) {
        return shards[number];
    }

    /** How many shards there are. */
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
        of(request.clientId())
                .post(leader -> leader.attach(request), () -> ledElsewhere(request.channel()));
    }

    /** A connection that another leader attached announces itself; see {@link ReattachRequest}. */
    public void reattach(ReattachRequest request) {
        of(request.clientId())
                .post(leader -> leader.reattach(request), () -> ledElsewhere(request.channel()));
    }

    private static void ledElsewhere(ClientChannel channel) {
        channel.refused(
                ReasonCode.USE_ANOTHER_SERVER,
                "this node is not the leader of the session's shard; try again later");
    }

    /**
     * Runs the task on the loop of the shard once it is decided which of the connections that were
     * announced to it before are in, and the others were told to close. Never, if it is not led
     * here, or stops being so.
     */
    public void confirm(int number, NodeId node, Runnable then) {
        shards[number].postWhenLoaded(leader -> leader.confirm(node, then), () -> {});
    }

    /**
     * The node of a client's clean session. It is absent only if all members have reported theirs.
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
     * The same, with an answer to a {@link SessionCommand.Detach}.
     *
     * @param receipt told when the end is durable, or {@code NOT_LEADER} if the next leader has to
     *     hear of it
     */
    public void execute(
            String clientId, long attachment, SessionCommand command, @Nullable Receipt receipt) {
        of(clientId)
                .post(receipt, leader -> leader.execute(clientId, attachment, command, receipt));
    }

    /**
     * Hands a publication to durable sessions of one shard, in the order of the calls of one
     * thread.
     *
     * @param targets who gets it
     * @param receipt told when it is stored, or null if nobody waits
     */
    public void enqueue(
            int number, Publication publication, Targets targets, @Nullable Receipt receipt) {
        shards[number].post(
                publication.message(),
                receipt,
                leader -> leader.intake().enqueue(publication, targets, receipt));
    }

    /**
     * Gives a publication to one shard, in the order of the calls of one thread.
     *
     * @param receipt told when it is stored, or {@code NOT_LEADER} if it is not taken here and now;
     *     null if nobody waits
     */
    public void give(int number, ShardMessage shardMessage, @Nullable Receipt receipt) {
        if (receipt == null && shards[number].inbox().isFull()) {
            metrics.refused.increment();
            return;
        }
        shards[number].post(
                shardMessage.publication().message(),
                receipt,
                leader -> leader.receive(shardMessage, receipt));
    }

    /** How much there is in a shard, if it is led here; nothing if not. */
    public CompletableFuture<ShardSize> size(int number) {
        return CompletableFuture.supplyAsync(shards[number]::size, shards[number].inbox());
    }

    /** Runs the task on the loop of a shard, behind all that it was given before. */
    public void runAfterQueued(int number, Runnable task) {
        shards[number].inbox().execute(task);
    }

    /** Like {@link #runAfterQueued}, but also waits until few of its wills are in flight. */
    public void runAfterWills(int number, Runnable task) {
        shards[number].post(leader -> leader.afterWills(task), task);
    }

    /** Any thread. */
    public void publish(WillCopy will) {
        will.publish(shards[0].router());
    }

    /** Sets or clears the retained message of the publication's topic. */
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
                    shards[number]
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
                        readInTurn(next, sink); // the reader need not hear of each empty shard
                    } else {
                        sink.accept(page);
                    }
                });
    }

    /**
     * As {@link #read}, but null if the shard is not led here: another node may have the page.
     *
     * @param sink called once, on the shard's loop
     */
    public void readLed(RetainedQuery query, Consumer<@Nullable RetainedPage> sink) {
        Shard shard = shards[query.shard()];
        shard.inbox().execute(() -> sink.accept(shard.read(query)));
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

    private Shard of(String key) {
        return shards[number(key)];
    }

    /** The shard of a client id or a topic: fixed for ever, since data on disk follows it. */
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
