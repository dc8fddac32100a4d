package io.carillon.simulation.world;

import io.carillon.cluster.Epoch;
import io.carillon.cluster.ShardId;
import io.carillon.metadata.FeatureLevel;
import io.carillon.simulation.invariant.Invariants;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Simulated machines and the network between them. */
public final class SimCluster {
    public final SimAuthService authService = new SimAuthService();
    final World world;
    @Nullable Invariants invariants;
    private final List<SimNode> nodes = new ArrayList<>();
    private final SimNetwork network;
    private final SimMembership membership;
    private int initialFeatureLevel = FeatureLevel.LATEST;
    private int sockets;
    private @Nullable SimWan wan;

    public SimCluster(World world) {
        this.world = world;

        network = new SimNetwork(this);
        membership = new SimMembership(this);
    }

    /**
     * Adds a node without starting it. Its name and addresses are supplied, and it is standalone
     * unless {@code cluster.enabled} is set.
     */
    public SimNode add(Map<String, String> settings) {
        nodes.add(new SimNode(this, nodes.size(), settings));
        return nodes.getLast();
    }

    /** A live view, by number. */
    public List<SimNode> nodes() {
        return Collections.unmodifiableList(nodes);
    }

    /** Sets the default of {@code node.initialFeatureLevel} for later starts. */
    public void initialFeatureLevel(int level) {
        initialFeatureLevel = level;
    }

    /**
     * Sets the bridges' link for later starts. Without a link, bridges have their queues, but do
     * not run.
     */
    public void bridgeOver(SimWan link) {
        wan = link;
    }

    public @Nullable SimWan wan() {
        return wan;
    }

    /** Enables the invariant checks for later starts. */
    public void checkInvariants(Consumer<String> onViolation) {
        invariants = new Invariants(world::now, onViolation);
    }

    public SimNetwork network() {
        return network;
    }

    public SimMembership membership() {
        return membership;
    }

    /** The running node that leads the shard in the newest epoch, or -1. */
    public int leaderOf(int shard) {
        return nodes.stream()
                .filter(node -> node.leads(shard))
                .max(
                        Comparator.comparing(
                                node -> node.peer().led.get(shard),
                                Comparator.nullsFirst(Comparator.<Epoch>naturalOrder())))
                .map(SimNode::number)
                .orElse(-1);
    }

    /** Empty for a standalone node, and without a leader. */
    public Optional<Epoch> epochOf(int shard) {
        int leader = leaderOf(shard);
        return leader < 0 || nodes.get(leader).raft() == null
                ? Optional.empty()
                : Optional.of(nodes.get(leader).peer().led.get(shard));
    }

    /** Starts a planned leader change, which may fail. Does nothing without a leader. */
    public void transfer(int shard, SimNode to) {
        int leader = leaderOf(shard);
        if (leader >= 0 && nodes.get(leader).raft() != null) {
            var _ = nodes.get(leader).raft().transfer(new ShardId(shard), to.id());
        }
    }

    public void transfer(int shard, int to) {
        transfer(shard, nodes.get(to));
    }

    int nextSocket() {
        return ++sockets;
    }

    /** A node's settings, which override those that the simulator supplies. */
    List<String> arguments(SimNode node, Map<String, String> settings) {
        Map<String, String> all = new TreeMap<>();
        all.put("node.name", node.id().name());
        all.put("node.dataDir", SimVolume.PATH.toString());
        all.put("node.initialFeatureLevel", String.valueOf(initialFeatureLevel));
        all.put("listeners." + SimNode.LISTENER + ".bind", "127.0.0.1:1883");
        if ("true".equals(settings.get("cluster.enabled"))) {
            String host = SimNetwork.host(node.number());
            all.put("cluster.bind", host + ":5701");
            all.put("cluster.peerBind", host + ":7701");
            all.put("cluster.tls.allowPlaintext", "true");
            all.put("cluster.seeds", SimNetwork.host(0) + ":5701");
        }
        all.putAll(settings);
        return all.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue()).toList();
    }
}
