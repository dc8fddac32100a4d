package io.carillon.cluster.protocol;

import io.carillon.cluster.Incarnation;
import io.carillon.cluster.NodeId;
import io.carillon.cluster.lease.LeaseTerms;
import io.carillon.cluster.lease.PeerStatus;
import io.carillon.cluster.lease.View;
import io.carillon.cluster.link.PeerLinks;
import io.carillon.cluster.membership.Members;
import io.carillon.cluster.membership.Peer;
import io.carillon.cluster.messaging.PeerMessageDispatcher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The peers that this node counts on: members to which there is a link, and which have said what is
 * wanted there. On the cluster loop.
 */
final class TrustedPeers implements PeerStatus {
    private static final int SHORT_TERMS_LEVEL = 3;

    private final Members members;
    private final PeerLinks links;
    private final RouteProtocol wants;
    private final Runnable doubt;
    private final Function<Incarnation, LeaseTerms> terms;
    private final Map<NodeId, Incarnation> up = new HashMap<>();

    // Cached, since every heartbeat asks for it.
    private List<Peer> viewed = List.of();
    private View view = new View(Map.of(), 0);

    /**
     * @param doubt run when others may have given this node up
     */
    TrustedPeers(
            Members members,
            PeerLinks links,
            RouteProtocol wants,
            PeerMessageDispatcher dispatcher,
            Function<Incarnation, LeaseTerms> terms,
            Runnable doubt) {
        this.terms = terms;
        this.members = members;
        this.links = links;
        this.wants = wants;
        this.doubt = doubt;
        dispatcher.onUp(up::put);
        dispatcher.onDown(up::remove);
    }

    @Override
    public View view() {
        List<Peer> trusted = new ArrayList<>(members.present());
        trusted.removeIf(each -> !each.node().equals(members.self()) && !isMet(each));
        if (!trusted.equals(viewed) || view.size() != members.size()) {
            Map<NodeId, Incarnation> nodes = new HashMap<>();
            trusted.forEach(each -> nodes.put(each.node(), each.incarnation()));
            viewed = trusted;
            view = new View(nodes, members.size());
        }
        return view;
    }

    private boolean isMet(Peer peer) {
        return peer.incarnation().equals(up.get(peer.node())) && wants.isMet(peer.node());
    }

    @Override
    public boolean isLevel(NodeId node) {
        return wants.isLevel(node);
    }

    @Override
    public boolean isCaughtUp() {
        return wants.isCaughtUp();
    }

    @Override
    public void lapsed() {
        wants.askAnew();
        doubt.run();
    }

    @Override
    public void changed() {
        links.beatNow();
    }

    @Override
    public LeaseTerms termsOf(Incarnation peer) {
        return terms.apply(peer);
    }

    @Override
    public boolean usesShortTerms(NodeId node) {
        Peer peer = members.find(node);
        return node.equals(members.self())
                || (peer != null && peer.featureLevel() >= SHORT_TERMS_LEVEL);
    }
}
