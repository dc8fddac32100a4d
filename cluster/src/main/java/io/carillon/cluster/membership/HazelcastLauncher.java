package io.carillon.cluster.membership;

import com.hazelcast.config.Config;
import com.hazelcast.config.EndpointConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.DefaultNodeContext;
import com.hazelcast.instance.impl.DefaultNodeExtension;
import com.hazelcast.instance.impl.HazelcastInstanceFactory;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeExtension;
import com.hazelcast.internal.networking.InboundHandler;
import com.hazelcast.internal.networking.OutboundHandler;
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.internal.server.ServerContext;
import com.hazelcast.internal.server.tcp.TcpServerConnection;
import com.hazelcast.nio.MemberSocketInterceptor;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * Starts a Hazelcast member with the configured socket interceptor, which the open-source edition
 * ignores, and with TLS around its packets. These hooks are internal to Hazelcast.
 */
final class HazelcastLauncher extends DefaultNodeContext {
    private final MemberTls tls;

    private HazelcastLauncher(MemberTls tls) {
        this.tls = tls;
    }

    /** Must precede any other use of Hazelcast. */
    static void configureProcess() {
        // Some of its loggers belong to no instance, and read only this property.
        System.setProperty("hazelcast.logging.type", "slf4j");
        HazelcastClock.use();
    }

    /** Starts the member, which blocks for a few seconds. */
    static HazelcastInstance member(Config config, MemberTls tls) {
        return HazelcastInstanceFactory.newHazelcastInstance(
                config, config.getInstanceName(), new HazelcastLauncher(tls));
    }

    @Override
    public NodeExtension createNodeExtension(Node node) {
        return new Extension(node);
    }

    private final class Extension extends DefaultNodeExtension {
        Extension(Node node) {
            super(node);
        }

        @Override
        public InboundHandler<?, ?>[] createInboundHandlers(
                EndpointQualifier endpoint, ServerConnection connection, ServerContext context) {
            InboundHandler<?, ?>[] handlers =
                    super.createInboundHandlers(endpoint, connection, context);
            SSLEngine engine = engineOf(connection);
            return engine == null
                    ? handlers
                    : Stream.concat(Stream.of(new TlsDecoder(engine)), Stream.of(handlers))
                            .toArray(InboundHandler<?, ?>[]::new);
        }

        @Override
        public OutboundHandler<?, ?>[] createOutboundHandlers(
                EndpointQualifier endpoint, ServerConnection connection, ServerContext context) {
            OutboundHandler<?, ?>[] handlers =
                    super.createOutboundHandlers(endpoint, connection, context);
            SSLEngine engine = engineOf(connection);
            return engine == null
                    ? handlers
                    : Stream.concat(Stream.of(handlers), Stream.of(new TlsEncoder(engine)))
                            .toArray(OutboundHandler<?, ?>[]::new);
        }

        private @Nullable SSLEngine engineOf(ServerConnection connection) {
            return tls.attach(
                    ((TcpServerConnection) connection).getChannel().socket(),
                    () -> connection.close("not authenticated by a trusted CA", null));
        }

        @Override
        public @Nullable MemberSocketInterceptor getSocketInterceptor(EndpointQualifier endpoint) {
            EndpointConfig config =
                    node.getConfig().getAdvancedNetworkConfig().getEndpointConfigs().get(endpoint);
            return config != null
                            && config.getSocketInterceptorConfig().getImplementation()
                                    instanceof MemberSocketInterceptor interceptor
                    ? interceptor
                    : null;
        }
    }
}
