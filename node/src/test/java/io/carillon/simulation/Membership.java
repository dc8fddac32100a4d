package io.carillon.simulation;

import io.carillon.cluster.membership.MemberCard;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Each node's list of members, as a membership protocol would find it out: late, each at its own
 * time, and only groups in which all reach each other.
 */
final class Membership {
    private static final long LOOK_MILLIS = 250;
    private static final int NOTICE_MILLIS_MAX = 4_000;
    private static final int HEAL_MILLIS_MAX = 2_500;
    private static final int ERROR_MILLIS_MAX = 3_000;

    private final World world;
    private final Net net;
    private final List<SimNode> nodes;
    private final List<SimNode> order = new ArrayList<>();
    private List<List<String>> wanted = List.of();

    Membership(World world, Net net, List<SimNode> nodes) {
        this.world = world;
        this.net = net;
        this.nodes = nodes;
    }

    void start() {
        look();
    }

    /** True if all nodes see all. */
    boolean isComplete() {
        return nodes.stream().allMatch(node -> node.isUp() && node.seen == nodes.size());
    }

    /** A node was started: it is the youngest. */
    void booted(SimNode node) {
        order.remove(node);
        order.add(node);
        node.seen = 0;
    }

    /**
     * One node is taken out and has all others taken out, though all reach each other; for a
     * moment. Hazelcast does so some seconds after two nodes did not reach each other.
     */
    void err(SimNode node) {
        if (!isComplete()) {
            return;
        }
        List<MemberCard> all = cards(nodes);
        for (SimNode each : nodes) {
            List<SimNode> side =
                    each.equals(node)
                            ? List.of(node)
                            : nodes.stream().filter(other -> !other.equals(node)).toList();
            int boot = each.boot();
            List<List<String>> names = wanted;
            world.in(world.upTo(300), () -> tell(each, boot, cards(side), names));
            world.in(1_000 + world.upTo(ERROR_MILLIS_MAX), () -> tell(each, boot, all, names));
        }
    }

    private void tell(SimNode node, int boot, List<MemberCard> cards, List<List<String>> names) {
        if (names.equals(wanted) && node.isUp(boot)) {
            Log.say(world, node + " is told " + cards.stream().map(MemberCard::node).toList());
            node.loop().execute(() -> node.running().members.update(cards));
        }
    }

    private List<MemberCard> cards(List<SimNode> of) {
        return order.stream()
                .filter(each -> of.contains(each) && each.isUp())
                .map(each -> each.running().card)
                .toList();
    }

    private void look() {
        world.in(LOOK_MILLIS, this::look);
        List<List<SimNode>> groups = groups();
        List<List<String>> names =
                groups.stream()
                        .map(group -> group.stream().map(SimNode::incarnationName).toList())
                        .toList();
        if (names.equals(wanted)) {
            return;
        }
        wanted = names;
        for (List<SimNode> group : groups) {
            for (SimNode node : group) {
                int boot = node.boot();
                boolean fewer = group.size() < node.seen;
                int delay = world.upTo(fewer ? NOTICE_MILLIS_MAX : HEAL_MILLIS_MAX);
                world.in(delay, () -> find(node, boot, group, names));
            }
        }
    }

    /** What was seen at the last look: a cut that is shorter than that nobody has noticed. */
    private void find(SimNode node, int boot, List<SimNode> group, List<List<String>> names) {
        if (names.equals(wanted) && node.isUp(boot)) {
            List<MemberCard> cards = cards(group);
            node.seen = cards.size();
            tell(node, boot, cards, names);
        }
    }

    /** The largest group first, each of nodes that all reach each other. */
    private List<List<SimNode>> groups() {
        List<SimNode> left = new ArrayList<>(nodes.stream().filter(SimNode::isUp).toList());
        List<List<SimNode>> groups = new ArrayList<>();
        while (!left.isEmpty()) {
            List<SimNode> best = connected(left);
            groups.add(best);
            left.removeAll(best);
        }
        return groups;
    }

    /** Drops the node with the most cut links, the last among equals, until no link is cut. */
    private List<SimNode> connected(List<SimNode> candidates) {
        List<SimNode> group = new ArrayList<>(candidates);
        while (true) {
            SimNode worst =
                    Collections.max(
                            group.reversed(), Comparator.comparingLong(node -> cuts(node, group)));
            if (cuts(worst, group) == 0) {
                return group;
            }
            group.remove(worst);
        }
    }

    private long cuts(SimNode node, List<SimNode> group) {
        return group.stream().filter(other -> !net.connects(node.number, other.number)).count();
    }
}
