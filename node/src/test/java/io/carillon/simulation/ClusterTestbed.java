package io.carillon.simulation;

import io.carillon.cluster.ShardId;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The three nodes of a {@link Simulation}, without its clients and random faults. */
final class ClusterTestbed implements Testbed {
    private final Simulation simulation;
    private final World world;
    private final List<SimNode> nodes;

    ClusterTestbed(long seed, NodeSetup setup) {
        simulation = new Simulation(seed, Simulation.NODES);
        nodes = simulation.nodes();
        world = simulation.world();
        world.setup = setup;
        world.features = setup.shards().features();
        simulation.startFirstNodes();
    }

    @Override
    public InstantSource clock() {
        return world.clock;
    }

    @Override
    public int size() {
        return nodes.size();
    }

    @Override
    public @Nullable Serving node(int number) {
        SimNode node = nodes.get(number);
        return node.isUp() ? node.running().serving : null;
    }

    @Override
    public int leaderOf(int shard) {
        return nodes.stream()
                .filter(node -> node.isUp() && node.leads(shard))
                .mapToInt(node -> node.number)
                .findFirst()
                .orElse(-1);
    }

    @Override
    public boolean isReady() {
        return simulation.areUpReady();
    }

    @Override
    public void step(long millis) {
        world.runDue();
        simulation.net().run();
        nodes.forEach(SimNode::run);
        world.tick(millis);
    }

    @Override
    public void cut(int from, int to) {
        simulation.net().cut(from, to);
    }

    @Override
    public void crash(int number) {
        nodes.get(number).crash();
        nodes.forEach(other -> simulation.net().breakAll(number, other.number));
        simulation.net().heal();
    }

    @Override
    public void restart(int number) {
        simulation.boot(nodes.get(number));
    }

    @Override
    public void transfer(int shard, int to) {
        var _ =
                nodes.get(leaderOf(shard))
                        .running()
                        .log
                        .transfer(new ShardId(shard), nodes.get(to).id());
    }

    @Override
    public long failures() {
        return nodes.stream().mapToLong(SimNode::failures).sum();
    }
}
