package io.carillon.admin.client;

import io.carillon.admin.reply.AdminViews;
import io.carillon.admin.reply.Await;
import io.carillon.admin.reply.LedShards;
import io.carillon.api.Glob;
import io.carillon.api.PageOf;
import io.carillon.api.Refused;
import io.carillon.api.between.ClientIds;
import io.carillon.api.v1.ListClientsRequest;
import io.carillon.api.v1.ListClientsRequest.State;
import io.carillon.auth.Identity;
import io.carillon.mqtt.packet.InvalidTopic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.net.ConnectionAdmin;
import io.carillon.net.listen.channel.ClientAddress;
import io.carillon.shard.LeaderAdmin;
import io.carillon.shard.LeaderAdmin.Brief;
import io.carillon.shard.Shards;
import io.carillon.topic.SubscriptionIndex;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds clients that may fulfil conditions. A connection and its session may be at two nodes, which
 * know the half each: so whoever asked looks at those that are found once more.
 */
final class ClientSearch {
    /** Clients of a shard that are looked at before others have their turn on its loop. */
    private static final int SLICE = 1_000;

    private final String node;
    private final ConnectionAdmin connections;
    private final Shards shards;
    private final LedShards led;
    private final SubscriptionIndex directory;

    ClientSearch(
            String node,
            ConnectionAdmin connections,
            Shards shards,
            LedShards led,
            SubscriptionIndex directory) {
        this.node = node;
        this.connections = connections;
        this.shards = shards;
        this.led = led;
        this.directory = directory;
    }

    /** The first ones behind the page before. */
    ClientIds find(ListClientsRequest wanted) throws Refused {
        PageOf<String> page = new PageOf<>(Comparator.naturalOrder(), wanted.getPageSize());
        Glob ids = new Glob(wanted.getClientId());
        String after = wanted.getPageToken();
        List<Integer> covered = led.now();
        if (!wanted.getSubscription().isEmpty()) {
            findSubscribers(wanted.getSubscription(), id -> offer(id, ids, after, page));
        } else if (wanted.getState() != State.AWAY) {
            findConnected(wanted, id -> offer(id, ids, after, page));
        }
        if (wanted.getState() != State.CONNECTED && !concernsConnections(wanted)) {
            covered =
                    findSessions(
                            covered,
                            wanted,
                            id -> offer(id, ids, after, page),
                            new EvictedSearch(shards, wanted, page));
        }
        return ClientIds.newBuilder()
                .addAllClientIds(page.things(String::length, AdminViews.PAGE_BYTES))
                .setMore(page.hasMore())
                .setCoverage(led.coverage(covered))
                .build();
    }

    /** Takes a client id that was found. */
    private interface Found {
        void add(String clientId);
    }

    private static void offer(String id, Glob ids, String after, PageOf<String> page) {
        if (id.compareTo(after) > 0 && ids.test(id)) {
            page.add(id);
        }
    }

    private static boolean concernsConnections(ListClientsRequest wanted) {
        return !wanted.getAddress().isEmpty() || !wanted.getNode().isEmpty();
    }

    private void findSubscribers(String filter, Found found) {
        Glob text = new Glob(filter);
        if (text.isExact()) {
            try {
                directory.forEach(
                        TopicFilter.of(filter),
                        (subscriber, _) -> found.add(subscriber.clientId()));
            } catch (InvalidTopic _) {
                // Nobody subscribes to that.
            }
            return;
        }
        directory.forEach(
                (subscriber, subscription) -> {
                    if (text.test(subscription.filter().text())) {
                        found.add(subscriber.clientId());
                    }
                });
    }

    private void findConnected(ListClientsRequest wanted, Found found) {
        if (!wanted.getNode().isEmpty() && !wanted.getNode().equals(node)) {
            return;
        }
        Glob users = new Glob(wanted.getUserName());
        Glob addresses = new Glob(wanted.getAddress());
        connections.forEach(
                client -> {
                    if (users.test(userName(client.userName()))
                            && (wanted.getAddress().isEmpty() || addresses.test(address(client)))) {
                        found.add(client.clientId());
                    }
                });
    }

    private static String address(Identity client) {
        return ClientAddress.text(client.address());
    }

    /** Returns the shards that were gone through to their end. */
    private List<Integer> findSessions(
            List<Integer> shards, ListClientsRequest wanted, Found found, EvictedSearch evicted) {
        List<Integer> done = new ArrayList<>(shards.size());
        for (int shard : shards) {
            try {
                if (wanted.getSubscription().isEmpty()) {
                    findLoaded(shard, wanted, found);
                }
                evicted.search(shard);
                done.add(shard);
            } catch (Refused _) {
                // Another node leads it now.
            }
        }
        return done;
    }

    private void findLoaded(int shard, ListClientsRequest wanted, Found found) throws Refused {
        Glob users = new Glob(wanted.getUserName());
        Consumer<Brief> check =
                client -> {
                    boolean state =
                            wanted.getState() != State.AWAY
                                    || (!client.connected() && !client.kind().isInternal());
                    if (client.durable() && state && users.test(userName(client.userName()))) {
                        found.add(client.clientId());
                    }
                };
        String id = wanted.getClientId();
        if (!new Glob(id).isExact()) {
            var cursor = new LeaderAdmin.Cursor();
            List<Brief> next;
            do {
                next = Await.answer(shards.admin(shard, s -> s.loadedClients(cursor, SLICE)));
                next.forEach(check);
            } while (!next.isEmpty());
        } else if (shard == shards.number(id)) {
            Await.answer(shards.admin(shard, s -> s.loadedClient(id))).ifPresent(check);
        }
    }

    private static String userName(@Nullable String name) {
        return name == null ? "" : name;
    }
}
