package io.carillon.admin.user;

import io.carillon.admin.reply.Await;
import io.carillon.api.Refused;
import io.carillon.api.between.ClientParts;
import io.carillon.api.between.DescribeClients;
import io.carillon.api.between.NodeAnswer;
import io.carillon.api.server.NodeFanOut;
import io.carillon.api.v1.AccessImpact;
import io.carillon.api.v1.Client;
import io.carillon.api.v1.Subscription;
import io.carillon.api.v1.Will;
import io.carillon.auth.Access;
import io.carillon.auth.AccessDecision;
import io.carillon.auth.Identity;
import io.carillon.auth.stored.ProposedChange;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.net.ConnectionAdmin;
import io.carillon.net.publish.PublishTarget;
import io.carillon.shard.api.QueueKind;
import io.grpc.Deadline;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Finds this node's clients that use a permission which a proposed change removes. */
final class ImpactScan {
    private static final int BATCH = 200;
    private static final int LOSSES_PER_CLIENT_MAX = 10;
    private static final int BYTES_MAX = 256 << 10;

    private final NodeFanOut nodes;
    private final ConnectionAdmin connections;
    private final Access access;
    private final ProposedChange change;
    private final AccessImpact.Builder impact = AccessImpact.newBuilder();
    private boolean incomplete;
    private long bytes;

    ImpactScan(
            NodeFanOut nodes, ConnectionAdmin connections, Access access, ProposedChange change) {
        this.nodes = nodes;
        this.connections = connections;
        this.access = access;
        this.change = change;
    }

    AccessImpact run(long budgetMillis) throws Refused {
        Deadline end = Deadline.after(budgetMillis, TimeUnit.MILLISECONDS);
        List<Identity> clients = new ArrayList<>();
        connections.forEach(
                client -> {
                    if (change.concerns(client)
                            && QueueKind.reservedFor(client.clientId()) != QueueKind.BRIDGE) {
                        clients.add(client);
                    }
                });
        clients.sort(Comparator.comparing(Identity::clientId));
        int next = 0;
        for (; next < clients.size() && !end.isExpired(); next += BATCH) {
            check(clients.subList(next, Math.min(clients.size(), next + BATCH)));
        }
        if (incomplete || next < clients.size()) {
            impact.addIncompleteNodes(nodes.self());
        }
        return impact.build();
    }

    private void check(List<Identity> clients) throws Refused {
        List<String> ids = clients.stream().map(Identity::clientId).toList();
        var published = ids.stream().map(connections::recentPublishes).toList();
        Map<String, List<Client>> sessions = sessions(ids);
        for (int i = 0; i < clients.size(); i++) {
            Identity client = clients.get(i);
            List<AccessImpact.Loss> losses =
                    losses(
                            client,
                            Await.answer(published.get(i)),
                            sessions.getOrDefault(client.clientId(), List.of()));
            if (!losses.isEmpty()) {
                impact.setClients(impact.getClients() + 1);
                losses.stream().distinct().limit(LOSSES_PER_CLIENT_MAX).forEach(this::report);
            }
        }
    }

    private void report(AccessImpact.Loss loss) {
        if (impact.getLossesCount() < DryRuns.LOSSES_MAX && bytes < BYTES_MAX) {
            impact.addLosses(loss);
            bytes += loss.getSerializedSize();
        }
    }

    /** Wills and durable subscriptions are known only to the shard leaders. */
    private Map<String, List<Client>> sessions(List<String> ids) {
        List<ClientParts> parts =
                nodes
                        .ask(
                                DescribeClients.newBuilder()
                                        .addAllClientIds(ids)
                                        .setSubscriptions("*")
                                        .build())
                        .answers()
                        .values()
                        .stream()
                        .map(NodeAnswer::getClientParts)
                        .toList();
        long led =
                parts.stream()
                        .flatMap(part -> part.getCoverage().getLedList().stream())
                        .distinct()
                        .count();
        incomplete |= parts.isEmpty() || led < parts.getFirst().getCoverage().getShards();
        return parts.stream()
                .flatMap(part -> part.getClientsList().stream())
                .collect(Collectors.groupingBy(Client::getClientId));
    }

    private List<AccessImpact.Loss> losses(
            Identity client, List<PublishTarget> published, List<Client> parts) {
        String disconnected = change.whyDisconnected(client);
        if (disconnected != null) {
            return List.of(loss(client, "connect", "", disconnected));
        }
        List<AccessImpact.Loss> losses = new ArrayList<>();
        published.forEach(target -> checkPublish(client, "publish", target, losses));
        for (Client part : parts) {
            incomplete |= part.getSubscriptionCount() > part.getSubscriptionsCount();
            part.getSubscriptionsList().forEach(each -> checkSubscription(client, each, losses));
            if (part.hasWill()) {
                Will will = part.getWill();
                checkPublish(
                        client,
                        "will",
                        new PublishTarget(
                                Topic.of(will.getTopic()), QoS.of(will.getQos()), will.getRetain()),
                        losses);
            }
        }
        return losses;
    }

    private void checkPublish(
            Identity client, String action, PublishTarget target, List<AccessImpact.Loss> losses) {
        AccessDecision after =
                change.authorizer()
                        .whyPublish(
                                change.apply(client),
                                target.topic(),
                                target.qos(),
                                target.retain());
        if (!after.allowed() && target.isAllowed(access, client)) {
            losses.add(loss(client, action, target.topic().name(), after.by()));
        }
    }

    private void checkSubscription(
            Identity client, Subscription subscription, List<AccessImpact.Loss> losses) {
        TopicFilter filter = TopicFilter.of(subscription.getFilter());
        QoS qos = QoS.of(subscription.getQos());
        AccessDecision after = change.authorizer().whySubscribe(change.apply(client), filter, qos);
        if (!after.allowed() && access.maySubscribe(client, filter, qos)) {
            losses.add(loss(client, "subscribe", filter.text(), after.by()));
        }
    }

    private AccessImpact.Loss loss(Identity client, String action, String topic, String by) {
        return AccessImpact.Loss.newBuilder()
                .setClientId(client.clientId())
                .setUser(Objects.requireNonNullElse(client.userName(), ""))
                .setNode(nodes.self())
                .setAction(action)
                .setTopic(topic)
                .setBy(by)
                .build();
    }
}
