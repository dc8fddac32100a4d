package io.carillon.node.cluster;

import io.carillon.cluster.link.Delivery;
import io.carillon.cluster.ownership.founding.Bootstrap;
import io.carillon.cluster.ownership.founding.BootstrapCodec;
import io.carillon.cluster.ownership.founding.BootstrapLoop;
import io.carillon.cluster.ownership.founding.BootstrapStore;
import io.carillon.loop.Loop;

/** How the nodes that are there come to be a cluster, or one that was founded goes on. */
final class FoundingTalk {
    private FoundingTalk() {}

    /**
     * Hears what others say of the founding and tells them; to be started. On the cluster loop.
     *
     * @param hasData whether the node ran alone and stored something that no cluster has yet
     */
    static BootstrapLoop of(
            CoreSettings settings,
            BootstrapStore charter,
            Loop loop,
            LateBindings ends,
            OtherMembers others,
            boolean hasData) {
        BootstrapLoop rounds =
                new BootstrapLoop(
                        new Bootstrap(settings.founding(), settings.placement(), charter, hasData),
                        loop,
                        status ->
                                ends.sender()
                                        .tellAll(
                                                Delivery.LOSSY,
                                                PeerMessageType.FOUNDING,
                                                BootstrapCodec.encode(status)));
        ends.dispatcher()
                .on(
                        PeerMessageType.FOUNDING,
                        (_, body) ->
                                rounds.hear(
                                        BootstrapCodec.decode(PeerMessageDispatcher.copy(body))));
        ends.dispatcher().onUp(_ -> rounds.reached());
        others.onChange(() -> rounds.members(others.homes(settings.placement())));
        return rounds;
    }
}
