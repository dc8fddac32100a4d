package io.carillon.net.connection;

import io.carillon.loop.OnEventLoop;
import io.carillon.net.connection.ConnectionInfo.Traffic;
import io.carillon.net.loop.ReadGate;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Collects the details of a connection for operators, from all its parts. */
@OnEventLoop
public final class ConnectionDetails {
    private ConnectionDetails() {}

    /** Version and cipher suite, or null without TLS. */
    public static @Nullable String tls(Channel channel) {
        SslHandler handler = channel.pipeline().get(SslHandler.class);
        if (handler == null) {
            return null;
        }
        SSLSession session = handler.engine().getSession();
        return session.getProtocol() + " " + session.getCipherSuite();
    }

    public static Traffic traffic(ClientConnection connection) {
        return new Traffic(
                connection.messagesIn(),
                connection.messagesOut(),
                connection.bytesIn(),
                connection.out().bytesOut());
    }

    /** Why nothing is read from the client now, or sent to it. */
    public static List<String> paused(ClientConnection connection) {
        List<String> reasons = new ArrayList<>();
        for (ReadGate.Reason reason : ReadGate.Reason.values()) {
            if (connection.gate().isShutFor(reason)) {
                reasons.add(
                        switch (reason) {
                            case CONNECTING -> "not read from: it is being authenticated";
                            case BACK_PRESSURE ->
                                    "not read from: what it publishes comes faster than it can be"
                                            + " stored or delivered";
                            case ACKNOWLEDGEMENTS ->
                                    "not read from: as many of its messages as it may send at once"
                                            + " wait to be stored";
                            case SUBSCRIBING ->
                                    "not read from: many of its subscriptions wait for other nodes";
                            case PUBLISH_RATE ->
                                    "not read from: it publishes more than mqtt.publishRate allows";
                        });
            }
        }
        if (connection.out().congested()) {
            reasons.add("not sent to: it does not read what it was sent");
        }
        return reasons;
    }
}
