package io.carillon.cluster.messaging;

import io.carillon.cluster.membership.HostPort;
import java.net.InetSocketAddress;
import java.util.function.Consumer;

/** Resolves host names. That may block, so it happens off the caller's loop. */
@FunctionalInterface
public interface HostResolver {

    /** Uses a new virtual thread for each look-up. */
    HostResolver SYSTEM =
            (address, found) ->
                    Thread.ofVirtual()
                            .name("peer-lookup")
                            .start(
                                    () ->
                                            found.accept(
                                                    new InetSocketAddress(
                                                            address.host(), address.port())));

    /**
     * Returns at once.
     *
     * @param found called on any thread, perhaps before this returns; the address is unresolved if
     *     the host is unknown
     */
    void find(HostPort address, Consumer<InetSocketAddress> found);
}
