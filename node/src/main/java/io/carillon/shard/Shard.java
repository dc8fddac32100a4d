package io.carillon.shard;

import io.carillon.cluster.Epoch;
import io.carillon.cluster.replication.KeyRange;
import io.carillon.cluster.replication.ShardMachine;
import io.carillon.loop.Loop;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.record.ShardRecord;
import io.carillon.shard.api.Receipt;
import io.carillon.shard.api.RetainedPage;
import io.carillon.shard.api.RetainedQuery;
import io.carillon.shard.api.RouteAnnouncer;
import io.carillon.shard.api.ShardSize;
import io.carillon.shard.store.Keys;
import io.carillon.shard.store.ShardStopped;
import io.carillon.shard.store.Spaces;
import io.carillon.shard.store.StateWriter;
import io.carillon.storage.Batch;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One shard on this node: applies its records, and serves its clients while this node leads it. On
 * the shard's loop.
 */
final class Shard implements ShardMachine<ShardRecord> {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.shard");

    private final ShardSite site;
    private final StateWriter writer;
    private @Nullable Leadership leadership;

    /** One that is over; its sessions are in the trie until that knows them to be elsewhere. */
    private @Nullable Leadership leaving;

    /** The leadership that begins when the former one has left. */
    private @Nullable Epoch next;

    /** Whether wills and expiries may begin: the node's other parts are there. */
    private boolean begun;

    Shard(ShardSite site) {
        this.site = site;
        this.writer = new StateWriter(site.number());
    }

    Loop loop() {
        return site.loop();
    }

    // The log's side.

    @Override
    public void lead(Epoch epoch) {
        if (leadership != null) {
            follow("it is led anew");
        }
        if (leaving == null) {
            serve(epoch);
        } else {
            next = epoch;
        }
    }

    private void serve(Epoch epoch) {
        RouteAnnouncer routeAnnouncer = site.routeAnnouncer();
        routeAnnouncer.lead(site.number(), epoch);
        Leadership begins;
        try {
            begins = new Leadership(site.context(epoch));
        } catch (RuntimeException e) {
            routeAnnouncer.resign(site.number(), () -> {});
            throw e;
        }
        routeAnnouncer.restored(site.number());
        leadership = begins;
        if (begun) {
            begins.begin();
        }
    }

    /** Wills and expiries begin: all shards' subscriptions are in the trie by now. */
    void begin() {
        begun = true;
        if (leadership != null) {
            leadership.begin();
        }
    }

    @Override
    public void fail(String reason) {
        LOG.error("shard {} stops serving durable state: {}", site.number(), reason);
        if (leadership != null) {
            leadership.stop(reason);
        }
    }

    @Override
    public void follow(String reason) {
        LOG.info("shard {} is no longer led here: {}", site.number(), reason);
        next = null;
        Leadership ended = leadership;
        leadership = null;
        if (ended != null) {
            ended.end(reason);
            leaving = ended;
            site.routeAnnouncer()
                    .resign(site.number(), () -> site.loop().execute(() -> leave(ended)));
        }
    }

    @Override
    public void pause(String reason) {
        if (leadership != null) {
            leadership.pause(reason);
        }
    }

    @Override
    public void resume() {
        if (leadership != null) {
            leadership.resume();
        }
    }

    /** No message passes the sessions by: the trie knows where they are by now. */
    private void leave(Leadership ended) {
        ended.forget();
        leaving = null;
        Epoch epoch = next;
        next = null;
        if (epoch != null) {
            serve(epoch);
        }
    }

    @Override
    public void apply(ShardRecord record, Batch batch) {
        writer.apply(record, batch);
    }

    /** All keys begin with the shard's number. */
    @Override
    public List<KeyRange> ranges() {
        byte[] from = Keys.shard(site.number());
        byte[] to = Keys.shard(site.number() + 1);
        return Spaces.all().stream().map(space -> new KeyRange(space, from, to)).toList();
    }

    @Override
    public void committed(int count) {
        if (leadership != null) {
            leadership.committed(count);
        }
    }

    ShardSize size() {
        return leadership == null ? ShardSize.NOTHING : leadership.size();
    }

    /**
     * Has the leadership answer on the shard's loop. Any thread.
     *
     * @return fails with what the task throws, or with {@link NotLeader}
     */
    <T extends @Nullable Object> CompletableFuture<T> call(
            BiConsumer<Leadership, CompletableFuture<T>> task) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        post(
                leader -> {
                    try {
                        task.accept(leader, answer);
                    } catch (RuntimeException e) {
                        answer.completeExceptionally(e);
                    }
                },
                () -> answer.completeExceptionally(new NotLeader(site.number())));
        return answer;
    }

    // The side of clients and the router.

    /** Runs the first task on the shard's loop if this node leads, else the second. Any thread. */
    void post(Consumer<Leadership> ifLeader, Runnable otherwise) {
        loop().execute(
                        () -> {
                            if (leadership != null) {
                                ifLeader.accept(leadership);
                            } else {
                                otherwise.run();
                            }
                        });
    }

    /** Runs the task on the shard's loop if this node leads, else tells the receipt. Any thread. */
    void post(@Nullable Receipt receipt, Consumer<Leadership> ifLeader) {
        loop().execute(
                        () -> {
                            if (leadership != null) {
                                ifLeader.accept(leadership);
                            } else if (receipt != null) {
                                receipt.done(ReasonCode.USE_ANOTHER_SERVER);
                            }
                        });
    }

    /**
     * Null if this node does not lead the shard, or can't write what has to be readable first: to
     * be asked for again.
     */
    @Nullable RetainedPage read(RetainedQuery query) {
        if (leadership == null) {
            return null;
        }
        try {
            return leadership.read(query);
        } catch (ShardStopped e) {
            LOG.debug("shard {} is not read now: {}", site.number(), e.getMessage());
            return null;
        }
    }
}
