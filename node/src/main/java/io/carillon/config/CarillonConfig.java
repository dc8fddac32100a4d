package io.carillon.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The whole configuration of a node. Read once, valid, immutable.
 *
 * @param listeners by name, in the order in which they open; at least one
 * @param bridges by name; mostly none
 * @param memory what the process has of it, and for what
 */
public record CarillonConfig(
        NodeConfig node,
        Map<String, ListenerConfig> listeners,
        AuthConfig auth,
        AclConfig acl,
        MqttConfig mqtt,
        MqttSnConfig mqttSn,
        StorageConfig storage,
        ClusterConfig cluster,
        Map<String, BridgeConfig> bridges,
        AdminConfig admin,
        HttpConfig http,
        SysConfig sys,
        LogConfig log,
        MemoryBudget memory) {

    /** All keys, in the order in which they are shown. */
    static final KeyTable KEYS =
            new KeyTable(
                    List.of(
                            NodeConfig.SECTION,
                            ListenerKeys.SECTION,
                            AuthConfig.SECTION,
                            AclConfig.SECTION,
                            MqttConfig.SECTION,
                            MqttSnConfig.SECTION,
                            StorageConfig.SECTION,
                            ClusterKeys.SECTION,
                            BridgeKeys.SECTION,
                            AdminConfig.SECTION,
                            HttpConfig.SECTION,
                            SysConfig.SECTION,
                            LogConfig.SECTION));

    static CarillonConfig from(Values values, MemoryBudget memory, Problems problems) {
        StorageConfig storage = StorageConfig.from(values);
        return new CarillonConfig(
                NodeConfig.from(values, problems),
                ListenerKeys.from(values, problems),
                AuthConfig.from(values, problems),
                AclConfig.from(values, problems),
                MqttConfig.from(values),
                MqttSnConfig.from(values, problems),
                storage,
                ClusterKeys.from(values, problems),
                BridgeKeys.from(values, problems),
                AdminConfig.from(values, problems),
                HttpConfig.from(values),
                SysConfig.from(values),
                LogConfig.from(values),
                memory.with(storage));
    }

    /** Where backups are made. */
    public Path backupDir() {
        return storage.backupDir().orElse(node.dataDir().resolve("backups"));
    }

    /** True if there is a way to connect as a user; all clients are anonymous without one. */
    public boolean namesUsers() {
        boolean byCertificate =
                auth.certificate().userName() != CertificateName.NONE
                        && listeners.values().stream()
                                .anyMatch(ListenerConfig::asksForCertificates);
        boolean bySensor =
                (!mqttSn.users().isEmpty() || mqttSn.openPublisher().isPresent())
                        && listeners.values().stream()
                                .anyMatch(listener -> listener.type().isDatagram());
        return auth.knowsUsers() || byCertificate || bySensor;
    }

    /** What is easily overlooked, and as often meant: one sentence each, for the log at start. */
    public List<String> notes() {
        boolean webSocket =
                listeners.values().stream().anyMatch(listener -> listener.type().isWebSocket());
        return webSocket
                ? List.of()
                : List.of(
                        "no listener is for WebSocket: the one at 127.0.0.1:8083 is there only as"
                                + " long as no listener is set; listeners.websocket.bind adds it");
    }

    /** What is allowed and probably not meant: one sentence each, for the log at start. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        boolean known =
                auth.knowsUsers()
                        || !mqttSn.users().isEmpty()
                        || listeners.values().stream()
                                .anyMatch(ListenerConfig::asksForCertificates);
        boolean reachable = listeners.values().stream().anyMatch(l -> !l.bind().isLoopback());
        switch (auth.allowAnonymous()) {
            case FALSE -> {
                if (!known) {
                    warnings.add(
                            "auth.allowAnonymous is false and clients cannot prove who they are:"
                                    + " no client can connect. Set auth.passwords, auth.jwt,"
                                    + " auth.http or, on a listener of type mqtts or wss,"
                                    + " listeners.NAME.tls.clientAuth; or allow anonymous clients");
                }
            }
            case LOOPBACK -> {
                if (reachable && !known) {
                    warnings.add(
                            "auth.allowAnonymous is loopback and clients cannot prove who they"
                                    + " are: only clients on this host can connect, whatever the"
                                    + " listeners bind");
                }
            }
            case TRUE -> {
                if (reachable && acl.file().isEmpty()) {
                    warnings.add(
                            "auth.allowAnonymous is true: whoever reaches the listeners can"
                                    + " publish and subscribe to everything");
                }
            }
        }
        auth.jwt().ifPresent(jwt -> warnings.addAll(jwt.warnings()));
        warnings.addAll(cluster.warnings());
        warnings.addAll(memory.warnings());
        if (mqtt.packet().packetBytesMax() == memory.packetBytesMax()) {
            warnings.add(
                    "mqtt.maxPacketSize is %d bytes, the most for which this node has memory"
                            .formatted(memory.packetBytesMax()));
        }
        return List.copyOf(warnings);
    }
}
