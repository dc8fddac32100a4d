package io.carillon.simulation.world;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.shard.api.RetainedPage;
import io.carillon.shard.api.RetainedQuery;
import io.carillon.shard.api.RetainedSource;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Reads a broker's retained messages from its shards. */
public final class SimRetained {
    private SimRetained() {}

    /** The messages by topic. Passes time; fails unless all shards answer within a minute. */
    public static Map<String, Message> of(SimNode node, String filter) {
        Map<String, Message> found = new TreeMap<>();
        RetainedSource source = node.core().deployment().retainedOr(node.core().shards());
        World world = node.cluster.world;
        long deadline = world.now() + 60_000;
        RetainedQuery query = source.retained(TopicFilter.of(filter));
        while (query != null) {
            CompletableFuture<RetainedPage> answer = new CompletableFuture<>();
            source.read(query, answer::complete);
            if (!world.passUntil(60_000, answer::isDone) || world.now() > deadline) {
                throw new AssertionError("the retained messages of " + node + " cannot be read");
            }
            RetainedPage page = answer.join();
            page.rows().forEach(row -> found.put(row.message().topic().name(), row.message()));
            query = page.next();
            world.pass(page.stalled() ? 100 : 0);
        }
        return found;
    }
}
