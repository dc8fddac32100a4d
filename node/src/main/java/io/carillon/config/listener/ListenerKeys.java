package io.carillon.config.listener;

import io.carillon.config.schema.BindAddress;
import io.carillon.config.schema.Key;
import io.carillon.config.schema.KeyGroup;
import io.carillon.config.schema.Problems;
import io.carillon.config.schema.Section;
import io.carillon.config.schema.Types;
import io.carillon.config.schema.Values;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The keys {@code listeners.NAME.*}, and their validation. */
public final class ListenerKeys {
    static final KeyGroup KEYS = new KeyGroup();

    public static final Key<ListenerType> TYPE =
            KEYS.optional(
                    "listeners.*.type",
                    Types.choice(ListenerType.class),
                    "mqtt",
                    "Protocol: mqtt, mqtts (TLS), ws (WebSocket), wss (WebSocket over TLS), mqttsn (MQTT-SN over"
                            + " UDP) or mqttsns (MQTT-SN over DTLS)");

    public static final Key<BindAddress> BIND =
            KEYS.optional(
                    "listeners.*.bind",
                    Types.BIND,
                    "0.0.0.0:1883",
                    "HOST:PORT to listen on; 0.0.0.0 or [::] binds all interfaces, port 0 picks a free port");

    static final Key<List<String>> PATH =
            KEYS.of(
                    "listeners.*.path",
                    new WebSocketPaths(),
                    "/mqtt",
                    "WebSocket paths, for ws and wss; '*' accepts any");

    public static final Key<Boolean> DISCONNECT_ON_REJECTION =
            KEYS.of(
                    "listeners.*.disconnectOnRejection",
                    Types.BOOLEAN,
                    "true",
                    "Leave a temporarily rejected message unacknowledged, and disconnect its MQTT 5.0 publisher later so that it retransmits; false sends a reason code, which Paho ignores");

    public static final Key<Boolean> PACE_BY_ACKNOWLEDGEMENTS =
            KEYS.of(
                    "listeners.*.paceByAcknowledgements",
                    Types.BOOLEAN,
                    "false",
                    "Limit unacknowledged bytes to what a client's link carries; for very slow links behind large buffers. It slows clients that acknowledge late");

    public static final Section SECTION =
            Section.of(
                    "listeners",
                    "Client listeners, by name. If none is configured, tcp and websocket are the defaults.",
                    KEYS,
                    ForwardingConfig.KEYS,
                    TlsKeys.KEYS,
                    ProxyKeys.KEYS,
                    ListenerAccess.KEYS);

    private ListenerKeys() {}

    /** The listeners, in configuration order. */
    public static Map<String, ListenerConfig> from(Values values, Problems problems) {
        Map<String, ListenerConfig> listeners = new LinkedHashMap<>();
        Map<BindAddress, String> streams = new HashMap<>();
        Map<BindAddress, String> datagrams = new HashMap<>();
        for (String name : values.names("listeners")) {
            Optional<ListenerConfig> listener = one(name, values, problems);
            if (listener.isEmpty()) {
                continue;
            }
            listeners.put(name, listener.get());
            BindAddress bind = listener.get().bind();
            // TCP and UDP ports do not conflict.
            Map<BindAddress, String> names =
                    listener.get().type().isDatagram() ? datagrams : streams;
            String other = bind.port() == 0 ? null : names.putIfAbsent(bind, name);
            if (other != null) {
                problems.add("listeners " + other + " and " + name + " both bind " + bind);
            }
        }
        listeners
                .values()
                .forEach(
                        outer ->
                                listeners
                                        .values()
                                        .forEach(inner -> checkIsolation(outer, inner, problems)));
        return Collections.unmodifiableMap(listeners);
    }

    private static void checkIsolation(
            ListenerConfig outer, ListenerConfig inner, Problems problems) {
        Optional<TopicPrefix> wide = outer.access().topicPrefix();
        Optional<TopicPrefix> narrow = inner.access().topicPrefix();
        if (wide.isPresent() && narrow.isPresent() && wide.get().mayContain(narrow.get())) {
            problems.add(
                    "a tenant of listener %s (topicPrefix %s) could read the tenants of listener %s (%s); begin the prefixes with different fixed levels"
                            .formatted(
                                    outer.name(),
                                    wide.get().text(),
                                    inner.name(),
                                    narrow.get().text()));
        }
    }

    public static boolean applies(Key<?> key, ListenerType type) {
        if (key.equals(PATH) || ForwardingConfig.KEYS.contains(key)) {
            return type.isWebSocket();
        }
        if (key.equals(DISCONNECT_ON_REJECTION) || key.equals(PACE_BY_ACKNOWLEDGEMENTS)) {
            return !type.isDatagram();
        }
        if (type.isDatagram()
                && (TlsKeys.OF_STREAMS.contains(key) || ProxyKeys.KEYS.contains(key))) {
            return false;
        }
        return type.isTls() || !TlsKeys.KEYS.contains(key);
    }

    private static Optional<ListenerConfig> one(String name, Values values, Problems problems) {
        Optional<ListenerType> type = values.find(TYPE, TYPE.path(name));
        Optional<BindAddress> bind = values.find(BIND, BIND.path(name));
        require(name, TYPE, type, problems);
        require(name, BIND, bind, problems);
        if (type.isEmpty() || bind.isEmpty()) {
            return Optional.empty();
        }
        for (Key<?> key : SECTION.keys()) {
            String path = key.path(name);
            if (values.isGiven(path) && !applies(key, type.get())) {
                String own = TYPE.type().format(type.get());
                problems.add(
                        values.origin(path), path + " does not apply to a listener of type " + own);
            }
        }
        return Optional.of(
                new ListenerConfig(
                        name,
                        type.get(),
                        bind.get(),
                        values.find(PATH, PATH.path(name)).orElseThrow(),
                        TlsKeys.from(values, name, type.get(), problems),
                        ProxyKeys.from(values, name, problems),
                        ForwardingConfig.from(values, name, problems),
                        ListenerAccess.from(values, name, problems),
                        applies(DISCONNECT_ON_REJECTION, type.get())
                                && values.find(
                                                DISCONNECT_ON_REJECTION,
                                                DISCONNECT_ON_REJECTION.path(name))
                                        .orElseThrow(),
                        values.find(PACE_BY_ACKNOWLEDGEMENTS, PACE_BY_ACKNOWLEDGEMENTS.path(name))
                                .orElseThrow()));
    }

    private static void require(String name, Key<?> key, Optional<?> value, Problems problems) {
        if (value.isEmpty()) {
            problems.add("listener " + name + " needs " + key.path(name) + ": " + key.comment());
        }
    }
}
