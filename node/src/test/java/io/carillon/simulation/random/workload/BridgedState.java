package io.carillon.simulation.random.workload;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.node.core.Core;
import io.carillon.shard.api.Publication;
import io.carillon.simulation.random.client.Client;
import io.carillon.simulation.random.client.Clients;
import io.carillon.simulation.random.client.Connection;
import io.carillon.simulation.random.history.Excuse;
import io.carillon.simulation.random.history.Findings;
import io.carillon.simulation.random.history.Obligation;
import io.carillon.simulation.random.history.Published;
import io.carillon.simulation.random.history.RunContext;
import io.carillon.simulation.world.SimNode;
import io.carillon.simulation.world.SimRetained;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Retained topics that change on both sides of a bridge, at every QoS, and must end up equal. */
final class BridgedState {
    private static final List<String> TOPICS =
            Stream.of("out", "in", "both")
                    .flatMap(way -> IntStream.range(0, 4).mapToObj(i -> "mirror/" + way + "/t" + i))
                    .toList();

    /**
     * A node that fails within this time may have passed a write to only the retained store or the
     * bridge.
     */
    private static final int ROUTED_MILLIS = 15_000;

    private static final long OUTAGE_NOTICED_MILLIS = 10_000;

    private record Write(Published message, boolean atSite) {}

    private final RunContext run;
    private final SimNode remote;
    private final Client site;
    private final Client headquarters;
    private final Map<String, Write> last = new HashMap<>();
    private final Set<Published> interrupted = new HashSet<>();

    BridgedState(RunContext run, Clients clients, SimNode remote) {
        this.run = run;
        this.remote = remote;
        site = clients.persistent("door");
        headquarters = new Client(run, "headquarters");
        headquarters.options.node = () -> remote;
    }

    String topics() {
        int qos = run.plan.between("mirror QoS", 0, 2);
        return "mirror/out/# out %d,mirror/in/# in %d,mirror/both/# both %d"
                .formatted(qos, qos, qos);
    }

    void start() {
        headquarters.goOnline();
        run.repeat(
                400,
                () -> {
                    // The topic changes over time, so that no later write hides a wrong value.
                    int way = run.world.upTo(3);
                    String topic = TOPICS.get(4 * way + (int) Math.min(3, run.now() / 15_000 % 5));
                    boolean atSite = way == 0 || (way == 2 && run.world.chance(50));
                    write(
                            topic,
                            atSite,
                            QoS.of(Math.max(0, run.world.upTo(4) - 1)),
                            run.world.chance(25));
                });
    }

    private void write(String topic, boolean atSite, QoS qos, boolean deletes) {
        Client writer = atSite ? site : headquarters;
        Connection connection = writer.connection();
        if (!writer.canPublish() || connection == null) {
            return;
        }
        Published message = run.newMessage(topic, qos, deletes ? 0 : 8);
        message.retain = true;
        writer.publish(message);
        last.put(topic, new Write(message, atSite));
        watchRouting(message, connection.node, connection.node.starts());
    }

    /** Notes if the node restarts before it has routed the write, which needs readiness. */
    private void watchRouting(Published message, SimNode node, int starts) {
        run.world.in(
                ROUTED_MILLIS,
                () -> {
                    if (!node.isUp() || node.starts() != starts) {
                        interrupted.add(message);
                    } else if (!node.isReady()) {
                        watchRouting(message, node, starts);
                    }
                });
    }

    void check(Findings findings) {
        Map<String, Message> here = SimRetained.of(run.anyReadyNode(), "mirror/#");
        Map<String, Message> there = SimRetained.of(remote, "mirror/#");
        last.forEach(
                (topic, write) -> {
                    Published local = identify(here.get(topic));
                    Published distant = identify(there.get(topic));
                    findings.owe(Obligation.LAST_VALUE)
                            .unless(
                                    topic.contains("/both/") && distant == null && isOwn(local),
                                    Excuse.BRIDGE_RESTART)
                            .unless(wasInterrupted(topic), Excuse.CLIENT_LINK)
                            .unless(wasLostHere(write, distant), Excuse.NODE_FAULT)
                            .require(
                                    Objects.equals(local, distant),
                                    topic,
                                    "is",
                                    local,
                                    "here, but",
                                    distant,
                                    "behind the bridge, after",
                                    write.message());
                });
    }

    /** Whether the bridge forwarded a QoS 0 write that was not stored for lack of a quorum. */
    private boolean wasLostHere(Write write, @Nullable Published distant) {
        Published message = write.message();
        long noticedAt = message.sentAt + OUTAGE_NOTICED_MILLIS;
        Long outage = run.shardOutages.floor(noticedAt);
        boolean shardWasDown = outage != null && run.timeline.afterCalm(outage, 0) > message.sentAt;
        boolean nodeWasCutOff =
                message.origin != null
                        && !run.health
                                .failed(message.origin.node())
                                .isCalm(message.sentAt, message.sentAt)
                        && !run.health
                                .unready(message.origin.node())
                                .isCalm(message.sentAt, noticedAt);
        return write.atSite()
                && !message.qos.acknowledged()
                && Objects.equals(distant, message.payloadBytes == 0 ? null : message)
                && (shardWasDown || nodeWasCutOff);
    }

    private @Nullable Published identify(@Nullable Message message) {
        return message == null ? null : run.identify(message);
    }

    private boolean isOwn(@Nullable Published message) {
        return message != null && message.source.startsWith(site.id);
    }

    private boolean wasInterrupted(String topic) {
        return interrupted.stream()
                .anyMatch(each -> each.topic.equals(topic) && !each.qos.acknowledged());
    }

    void cleanUp() {
        for (String name : TOPICS) {
            Topic topic = Topic.of(name);
            Publication deletion =
                    new Publication(Message.of(topic, new byte[0]), QoS.AT_LEAST_ONCE, true, null);
            for (Core core : List.of(remote.core(), run.anyReadyNode().core())) {
                var _ = core.messages().publish(deletion, core.trie().match(topic), _ -> {});
            }
        }
    }
}
