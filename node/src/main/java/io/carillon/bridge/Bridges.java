package io.carillon.bridge;

import io.carillon.auth.Access;
import io.carillon.auth.AuthResult;
import io.carillon.auth.Authorizer;
import io.carillon.auth.Identity;
import io.carillon.config.bridge.BridgeConfig;
import io.carillon.loop.AnyThread;
import io.carillon.mqtt.codec.DecoderLimits;
import io.carillon.mqtt.packet.ReasonCode;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** All bridges of the configuration. */
@AnyThread
public final class Bridges implements AutoCloseable {
    private static final int STOP_SECONDS_MAX = 5;
    private static final String SESSIONS = "$bridge/";

    private record Running(Bridge bridge, EventLoop loop) {}

    private final List<Running> running = new ArrayList<>();
    private final Map<String, BridgeState> states;

    private Bridges(Map<String, BridgeState> states) {
        this.states = states;
    }

    /** The client id of a bridge at this broker; no client of the network may have it. */
    public static String sessionId(String name) {
        return SESSIONS + name;
    }

    /** Whether that client id is a bridge's. */
    public static boolean isSession(String clientId) {
        return clientId.startsWith(SESSIONS);
    }

    /** The states of bridges that are not started yet, by name. */
    public static Map<String, BridgeState> states(Collection<BridgeConfig> configs) {
        Map<String, BridgeState> states = new LinkedHashMap<>();
        configs.forEach(config -> states.put(config.name(), new BridgeState()));
        return states;
    }

    /**
     * Lets in bridges by their client ids; they then may do everything, as what they pass is
     * configured. For connections within the process only, as it asks for no proof.
     */
    public static Access access(Collection<BridgeConfig> configs) {
        Set<String> sessions =
                configs.stream()
                        .map(config -> sessionId(config.name()))
                        .collect(Collectors.toUnmodifiableSet());
        return new Access(
                (login, answer) ->
                        answer.accept(
                                sessions.contains(login.clientId())
                                        ? new AuthResult.Accepted(
                                                Identity.of(login.clientId(), login))
                                        : new AuthResult.Refused(
                                                ReasonCode.NOT_AUTHORIZED,
                                                "there is no such bridge")),
                List.of(),
                Authorizer.ALLOW_ALL);
    }

    /**
     * Starts all of them, spread over the event loops.
     *
     * @param states those of {@link #states}
     * @param transport of connections on these loops
     * @param limits of packets and topics at this broker
     */
    public static Bridges start(
            Collection<BridgeConfig> configs,
            Map<String, BridgeState> states,
            BridgeHost home,
            List<EventLoop> loops,
            Class<? extends Channel> transport,
            DecoderLimits limits,
            InstantSource clock) {
        Bridges bridges = new Bridges(states);
        int next = 0;
        for (BridgeConfig config : configs) {
            EventLoop loop = loops.get(next++ % loops.size());
            TopicMappings out = TopicMappings.out(config.topics());
            TopicMappings in = TopicMappings.inbound(config.topics());
            Setup setup =
                    new Setup(
                            config,
                            sessionId(config.name()),
                            out,
                            in,
                            home,
                            loop,
                            transport,
                            limits.packetBytesMax(),
                            clock);
            bridges.start(setup, limits);
        }
        return bridges;
    }

    private void start(Setup setup, DecoderLimits limits) {
        BridgeState own = Objects.requireNonNull(states.get(setup.name()));
        LoopMark mark = LoopMark.of(setup.config().remote().clientId());
        BridgeDirection out =
                new BridgeDirection(
                        setup.name(),
                        new TopicMap(setup.out().rules(), Integer.MAX_VALUE, 65_535),
                        mark,
                        own.out(),
                        setup.clock());
        BridgeDirection in =
                new BridgeDirection(
                        setup.name(),
                        new TopicMap(
                                setup.in().rules(),
                                limits.topicLevelsMax(),
                                limits.topicBytesMax()),
                        mark,
                        own.in(),
                        setup.clock());
        Bridge bridge = new Bridge(setup, out, in, own);
        running.add(new Running(bridge, setup.loop()));
        setup.loop().execute(bridge::start);
    }

    /** Says goodbye to all other brokers. Blocks, for a few seconds at most. */
    @Override
    public void close() {
        CompletableFuture<?>[] stops =
                running.stream()
                        .map(each -> CompletableFuture.runAsync(each.bridge()::stop, each.loop()))
                        .toArray(CompletableFuture[]::new);
        // The event loops end next, and all connections with them.
        CompletableFuture.allOf(stops)
                .completeOnTimeout(null, STOP_SECONDS_MAX, TimeUnit.SECONDS)
                .join();
    }
}
