package io.carillon.check.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.carillon.check.history.Event;
import io.carillon.testing.HarnessException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Records presence events, and adds visitors: clients that connect once, so that only the broker
 * can report their end. Its state belongs to the load's event loop.
 */
public final class PresenceWorkload {
    public static final String SETTING = "sys.presence=true";

    private static final Pattern EVENT =
            Pattern.compile(
                    "\"event\":\"(\\w+)\",\"clientId\":\"([^\"]+)\".*\"connection\":(\\d+)");
    private static final int VISITORS_AT_ONCE = 20;

    private final LoadContext context;
    private final Load load;
    private final BackendClient registry;
    private final List<BackendClient> visitors = new ArrayList<>();
    private final Set<String> tracked = new HashSet<>();
    private final Map<String, Event.PresenceReported> newest = new HashMap<>();
    private boolean stopped;

    public PresenceWorkload(LoadContext context, Load load) {
        this.context = context;
        this.load = load;
        this.registry =
                new BackendClient(
                        context,
                        context.run() + "-registry",
                        true,
                        "$SYS/presence/+",
                        this::received);
    }

    /** Subscribes; call it before the load connects. */
    public void start(long millisMax) throws InterruptedException {
        context.loop()
                .execute(
                        () -> {
                            tracked.addAll(load.states().keySet());
                            tick();
                        });
        if (!load.await(registry::isSubscribed, millisMax)) {
            throw new HarnessException("cannot subscribe to presence events");
        }
    }

    private void tick() {
        if (stopped) {
            return;
        }
        registry.connect();
        if (context.churning()) {
            String id = context.run() + "-visitor-" + visitors.size();
            tracked.add(id);
            visitors.add(new BackendClient(context, id, false, id, _ -> {}));
            visitors.getLast().connect();
            if (visitors.size() > VISITORS_AT_ONCE) {
                visitors.get(visitors.size() - VISITORS_AT_ONCE - 1).drop();
            }
        }
        context.schedule(500, this::tick);
    }

    private void received(byte[] payload) {
        Matcher fields = EVENT.matcher(new String(payload, UTF_8));
        if (fields.find() && tracked.contains(fields.group(2))) {
            var event =
                    new Event.PresenceReported(
                            context.nanos(),
                            fields.group(2),
                            Long.parseLong(fields.group(3)),
                            fields.group(1).equals("connected"));
            newest.merge(event.client(), event, (old, next) -> next.supersedes(old) ? next : old);
            context.record(event);
        }
    }

    /** Waits for the outstanding events, records the real states, and removes its clients. */
    public void settle(long millisMax) throws InterruptedException {
        if (!load.await(
                () -> states().entrySet().stream().allMatch(this::isReported) && stop(),
                millisMax)) {
            context.onLoop(this::stop);
        }
        Drain.endAllSessions(context, List.of(ClientPlan.toDrain(registry.id(), List.of())));
    }

    private boolean stop() {
        states().forEach(
                        (id, connected) ->
                                context.record(
                                        new Event.PresenceExpected(
                                                context.nanos(), id, connected)));
        visitors.forEach(BackendClient::drop);
        registry.drop();
        stopped = true;
        return true;
    }

    private boolean isReported(Map.Entry<String, Boolean> state) {
        Event.PresenceReported last = newest.get(state.getKey());
        return state.getValue() == (last != null && last.connected());
    }

    private Map<String, Boolean> states() {
        Map<String, Boolean> states = new HashMap<>(load.states());
        visitors.forEach(visitor -> states.put(visitor.id(), visitor.isSubscribed()));
        return states;
    }
}
