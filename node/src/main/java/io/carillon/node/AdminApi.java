package io.carillon.node;

import com.google.protobuf.Timestamp;
import io.carillon.admin.AccessRules;
import io.carillon.admin.Answers;
import io.carillon.admin.Backups;
import io.carillon.admin.BanAnswers;
import io.carillon.admin.BridgeAnswers;
import io.carillon.admin.Diagnosis;
import io.carillon.admin.Maintenance;
import io.carillon.admin.NodeControl;
import io.carillon.admin.NodeFacts;
import io.carillon.admin.SinkAnswers;
import io.carillon.admin.client.ClientAnswers;
import io.carillon.admin.explain.Explainer;
import io.carillon.admin.explain.Routes;
import io.carillon.admin.importer.ImportAnswers;
import io.carillon.admin.message.Feeds;
import io.carillon.admin.message.MessageAnswers;
import io.carillon.admin.trace.Traces;
import io.carillon.admin.trace.TrafficHistory;
import io.carillon.admin.trace.TrafficMeter;
import io.carillon.admin.trace.Watchers;
import io.carillon.admin.user.UserAnswers;
import io.carillon.api.http.HttpListener;
import io.carillon.api.server.AdminCounts;
import io.carillon.api.server.AdminServer;
import io.carillon.api.v1.Listener;
import io.carillon.api.v1.ReloadedListener;
import io.carillon.bridge.BridgeState;
import io.carillon.config.CarillonConfig;
import io.carillon.config.EffectiveConfig;
import io.carillon.config.Version;
import io.carillon.config.cluster.ClusterKeys;
import io.carillon.config.node.AdminConfig;
import io.carillon.config.node.AdminHttpConfig;
import io.carillon.config.node.AdminTlsConfig;
import io.carillon.config.node.MqttKeys;
import io.carillon.config.node.NodeKeys;
import io.carillon.config.schema.BindAddress;
import io.carillon.metrics.BrokerMetrics;
import io.carillon.net.ConnectionFactory;
import io.carillon.net.listen.BoundListener;
import io.carillon.net.listen.Listeners;
import io.carillon.net.listen.limit.PortGuard;
import io.carillon.node.certificate.NodeCertificates;
import io.carillon.node.deployment.StartException;
import io.carillon.peers.route.PeerNode;
import io.carillon.pem.PemException;
import io.carillon.shard.SinkQueues;
import io.carillon.sink.SinkStatus;
import io.carillon.topic.DeliveryLoops;
import io.carillon.topic.Subscriber;
import io.carillon.watch.Reloadable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Wires what answers the admin API for this node.
 *
 * @param refusals connections that were closed since there were too many
 * @param listeners null until they are open
 */
record AdminApi(
        EffectiveConfig effective,
        Core core,
        ConnectionFactory connections,
        BrokerMetrics metrics,
        AdminCounts counts,
        LongAdder refusals,
        Map<String, BridgeState> bridges,
        Map<String, SinkStatus> sinks,
        NodeCertificates certificates,
        Supplier<@Nullable Listeners> listeners) {

    /**
     * Where it is served.
     *
     * @param console the URL of the console and the JSON API, if they are
     */
    record Addresses(InetSocketAddress grpc, Optional<String> console) {}

    /**
     * Serves it, also while the node is not ready: it can tell why.
     *
     * @throws StartException if an address can't be bound, or what it needs is not there
     */
    Addresses start(ShutdownStack parts) throws StartException {
        CarillonConfig config = config();
        TrafficHistory history =
                parts.add(
                        "traffic history",
                        TrafficHistory.start(metrics, core.time(), core.ioLoops().group()));
        Feeds feeds =
                new Feeds(
                        core.trie(),
                        core.deployment().routes(),
                        core.deliveryLoops().deliveryLoops().size());
        NodeControl control =
                new NodeControl(name(), answers(history), core.deployment().others(), feeds);
        AdminServer server = serveGrpc(control);
        parts.add("admin API", new Running(server));
        config.admin().tls().ifPresent(tls -> watch(tls, server));
        Optional<AdminHttpConfig> http = config.admin().http();
        return new Addresses(
                server.address(),
                http.isEmpty()
                        ? Optional.empty()
                        : Optional.of(parts.add("console", serveHttp(server, http.get())).url()));
    }

    private record Running(AdminServer server) implements Reloadable, AutoCloseable {
        @Override
        public void reload() {
            server.reloadTokens();
        }

        @Override
        public void close() {
            server.close();
        }
    }

    private void watch(AdminTlsConfig tls, AdminServer server) {
        List<Path> files = new ArrayList<>(List.of(tls.certificate(), tls.privateKey()));
        tls.clientCa().ifPresent(files::add);
        certificates.watch("admin.tls", files, server::reloadCertificates);
    }

    private AdminServer serveGrpc(NodeControl control) throws StartException {
        AdminConfig admin = config().admin();
        try {
            return AdminServer.start(
                    AdminSetup.grpc(config(), core.access().passwords()),
                    control,
                    counts,
                    new PortGuard("admin.bind", refusals));
        } catch (PemException e) {
            throw new StartException("the admin API can't use admin.tls: " + e.getMessage());
        } catch (IOException e) {
            throw notServed("admin.bind", admin.bind(), e);
        }
    }

    private HttpListener serveHttp(AdminServer server, AdminHttpConfig http) throws StartException {
        try {
            return server.serveHttp(
                    AdminSetup.http(config(), http), new PortGuard("admin.http.bind", refusals));
        } catch (IOException e) {
            throw notServed("admin.http.bind", http.bind(), e);
        }
    }

    private static StartException notServed(String key, BindAddress bind, IOException e) {
        return new StartException(
                "the admin API can't be served at "
                        + key
                        + " "
                        + bind
                        + ": "
                        + Objects.requireNonNullElse(e.getCause(), e).getMessage()
                        + "; mend that, or choose another port or stop what uses it");
    }

    private CarillonConfig config() {
        return effective.config();
    }

    private String name() {
        return config().get(NodeKeys.NAME);
    }

    private Answers answers(TrafficHistory history) {
        Path dataDir = config().dataDir();
        return new Answers(
                new NodeFacts(
                        name(), Version.TEXT, dataDir, core.readiness(), metrics, this::listening),
                core.deployment().steering(core.shards()),
                new Maintenance(
                        name(),
                        effective.toYaml(),
                        this::reload,
                        new Backups(
                                core.disk().orElseThrow(),
                                config().backupDir(),
                                name(),
                                Version.TEXT,
                                config().get(ClusterKeys.ENABLED))),
                new ClientAnswers(
                        name(),
                        connections.admin(),
                        core.shards().admin(),
                        core.trie().directory(),
                        AdminSetup.clientLimits(config())),
                new MessageAnswers(
                        name(),
                        core.trie(),
                        core.shards(),
                        core.messages(),
                        core.poisonTopics(),
                        config().get(MqttKeys.MAX_PACKET_SIZE),
                        core.time()),
                diagnosis(history),
                new UserAnswers(core.access().passwords().map(PasswordLogins::file)),
                new AccessRules(
                        name(),
                        core.access().access(),
                        core.access().rules(),
                        config().listeners().keySet()),
                new BanAnswers(core.bans(), core.time()),
                new BridgeAnswers(name(), bridges),
                new SinkAnswers(
                        name(),
                        config().sinks(),
                        sinks,
                        new SinkQueues(core.shards()),
                        core.time()),
                new ImportAnswers(
                        core.shards().imports(),
                        config().get(MqttKeys.MAX_PACKET_SIZE),
                        config().get(MqttKeys.SESSION_EXPIRY_MAX),
                        core.time()));
    }

    private Diagnosis diagnosis(TrafficHistory history) {
        Watchers watchers = new Watchers(core.deliveryLoops(), core.shards());
        DeliveryLoops all =
                new DeliveryLoops(
                        core.deliveryLoops().deliveryLoops().size(),
                        config().get(ClusterKeys.SHARDS));
        return new Diagnosis(
                new Explainer(
                        name(),
                        core.trie(),
                        new Routes(all, this::nodeOf),
                        connections.admin(),
                        core.shards().admin(),
                        core.shardDelivery()),
                new Traces(name(), watchers, core.ioLoops().group()),
                new TrafficMeter(
                        name(), metrics, core.deliveryLoops(), watchers, core.ioLoops().group()),
                history);
    }

    private String nodeOf(Subscriber subscriber) {
        return subscriber instanceof PeerNode peer ? peer.node().name() : name();
    }

    private List<Listener> listening() {
        Listeners open = listeners.get();
        return open == null ? List.of() : open.bound().stream().map(AdminApi::describe).toList();
    }

    private static Listener describe(BoundListener listener) {
        return Listener.newBuilder()
                .setName(listener.name())
                .setType(listener.type())
                .setAddress(BoundListener.hostAndPort(listener.address()))
                .build();
    }

    private List<ReloadedListener> reload() {
        return certificates.reloadAll().stream().map(this::describe).toList();
    }

    private ReloadedListener describe(Listeners.Reloaded reloaded) {
        return ReloadedListener.newBuilder()
                .setNode(name())
                .setListener(reloaded.listener())
                .setValidUntil(
                        Timestamp.newBuilder().setSeconds(reloaded.expiry().getEpochSecond()))
                .setError(reloaded.error() == null ? "" : reloaded.error())
                .build();
    }
}
