package io.carillon.integration.bridge.forward;

import io.carillon.integration.bridge.client.CloseProbe;
import io.carillon.loop.OnEventLoop;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.shard.api.RetainedMarker;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The messages of one direction that the receiving broker has not accepted yet. They are pipelined
 * until one fails. Then they are sent one at a time, oldest first, so that each failure can be
 * attributed to one message.
 */
@OnEventLoop
public final class RetryWindow {
    /**
     * Above this size no more copies are kept; the sending broker redelivers those messages after a
     * reconnect.
     */
    private static final long COPIES_BYTES_MAX = BridgeSendQueue.BYTES_MAX;

    private static final long PAUSE_MILLIS = 250;
    private static final long PAUSE_MILLIS_MAX = 5_000;
    private static final long SERIES_MILLIS = 60_000;

    /** The direction's current connections. */
    interface Output extends CloseProbe.Timer {
        long nowMillis();

        boolean hasRoom();

        /** Whether the rate allows a message now. If not, {@link #drain} is called once it does. */
        boolean isDue();

        CloseProbe.Wire wire();

        /** False if the message was settled without the need for an answer. */
        boolean send(Publish packet, boolean again);

        void deadLetter(Publish packet, String reason);

        /** Runs the task once the sender has read the acknowledgements so far, and then drains. */
        void afterSenderRead(Runnable task);

        /** The failures so far were those of one message, not of the rate. */
        void foundPoison();

        void reconnect(String cause);
    }

    /** By packet identifier, oldest first; null without a copy. */
    private final LinkedHashMap<Integer, @Nullable Publish> pending = new LinkedHashMap<>();

    private final Set<Integer> sent = new HashSet<>();
    private final Set<Integer> failed = new HashSet<>();
    private final BridgeSendQueue unsent = new BridgeSendQueue();
    private final Witnesses witnesses = new Witnesses();
    private final RetainedOrder order = new RetainedOrder();
    private final Output output;
    private @Nullable Suspect suspect;
    private long bytes;
    private boolean oneAtATime;
    private boolean witnessDue;
    private boolean paused;
    private int rejections;
    private boolean lacksWitness;
    private long holdMillis;
    private long tooLargeBytes = Long.MAX_VALUE;

    /**
     * Until this time, a failure is more likely caused by another poison message than by an outage.
     */
    private long seriesUntilMillis = Long.MIN_VALUE;

    RetryWindow(Output output) {
        this.output = output;
    }

    /** Starts on new connections. In a new session, the old packet identifiers no longer apply. */
    void begin(boolean newSession) {
        if (newSession) {
            suspect = null;
            witnesses.clear();
        }
        oneAtATime = suspect != null && suspect.keepsFailing();
        witnessDue &= oneAtATime;
        paused = false;
        lacksWitness = false;
        tooLargeBytes = Long.MAX_VALUE;
        if (holdMillis > 0) {
            pause(holdMillis);
        } else if (witnessDue) {
            pause(PAUSE_MILLIS / 5); // until the sending broker has repeated its messages
        }
    }

    void add(Publish packet) {
        if (!packet.qos().acknowledged()) {
            if (oneAtATime) {
                order.passed(packet, pending.values());
            }
            unsent.add(packet);
            drain();
            return;
        }
        int id = packet.packetId();
        if (pending.containsKey(id)) {
            return;
        }
        if (!packet.dup()) {
            order.forget(id);
        }
        if (pending.isEmpty() && !isSuspect(id)) {
            acquit();
        }
        if (holdMillis > 0 && (suspect == null || !(isSuspect(id) || witnesses.hasFailed(id)))) {
            holdMillis = 0;
            paused = false;
        }
        boolean copied = bytes < COPIES_BYTES_MAX || pending.size() < 2;
        pending.put(id, copied ? packet : null);
        bytes += copied ? packet.message().bytes() : 0;
        if (!oneAtATime) {
            unsent.add(packet);
        }
        drain();
    }

    /** Sends what the link has room for. */
    void drain() {
        resume();
        while (!unsent.isEmpty() && output.hasRoom() && maySend(unsent.first())) {
            Publish packet = unsent.remove();
            if (packet.qos().acknowledged()) {
                send(packet);
            } else {
                output.send(packet, false);
            }
        }
    }

    private boolean maySend(Publish packet) {
        return !order.mustWait(packet) && !awaitsReceipt(packet) && output.isDue();
    }

    /** A full queue does not wait, because it stops the bridge from reading the receipt. */
    private boolean awaitsReceipt(Publish packet) {
        if (!order.needsReceipt(packet) || unsent.isFull()) {
            return false;
        }
        if (order.requestReceipt()) {
            output.afterSenderRead(order::receiptArrived);
        }
        return true;
    }

    public boolean isSendingRetained(Topic topic) {
        return order.isInFlight(topic);
    }

    Set<Integer> pendingIds() {
        return Collections.unmodifiableSet(pending.keySet());
    }

    /** The receiving broker has stored the message, which at QoS 2 may be as late as PUBCOMP. */
    void stored(int id) {
        order.landed(id);
    }

    BridgeSendQueue unsent() {
        return unsent;
    }

    /**
     * Returns true if the last connection ended on a {@link Suspect}, and no untried message is
     * queued behind it.
     */
    public boolean lacksWitness() {
        return lacksWitness;
    }

    /** Whether it waits to retry a message that was rejected on this connection. */
    boolean isRejecting() {
        return paused && holdMillis == 0 && rejections > 0;
    }

    /** Whether no message waits for a retry. */
    public boolean isCurrent() {
        return !oneAtATime || pending.isEmpty();
    }

    public boolean mayGetMore(int inflightMax) {
        return pending.size() < inflightMax && bytes < COPIES_BYTES_MAX / 4;
    }

    /**
     * Delays this direction on the next connection, until a new message arrives. The other
     * direction is not affected.
     */
    public void hold(long millis) {
        holdMillis = millis;
    }

    /** Returns false if the message stays pending, to be sent again. */
    boolean accepted(int id) {
        boolean wasOldest = !pending.isEmpty() && oldest() == id;
        Publish packet = pending.get(id);
        // Subscribers must end with the newer value, also if this node fails before the retry.
        boolean again =
                packet != null
                        && order.passed(packet, pending.values())
                        && packet.qos() == QoS.AT_LEAST_ONCE;
        if (again) {
            sent.remove(id);
            sendOneAtATime();
        } else {
            remove(id);
        }
        if (wasOldest) {
            witnesses.clear();
            acquit();
        } else if (suspect != null && suspect.needsWitness()) {
            suspect.witnessed();
        }
        resume();
        return !again;
    }

    private void sendOneAtATime() {
        oneAtATime = true;
        unsent.keepQos0(passing -> order.passed(passing, sentOrFailed()));
    }

    private List<@Nullable Publish> sentOrFailed() {
        List<@Nullable Publish> packets = new ArrayList<>();
        sent.forEach(id -> packets.add(pending.get(id)));
        failed.forEach(id -> packets.add(pending.get(id)));
        return packets;
    }

    /**
     * Cancels a pending resend. It must not follow the message's PUBREL, or it would count as a new
     * message.
     */
    void released(int id) {
        if (pending.containsKey(id) && !sent.contains(id)) {
            remove(id);
            resume();
        }
    }

    /** Stops tracking a message; false if it was not awaiting an answer. */
    boolean forget(int id) {
        boolean known = sent.contains(id);
        if (known) {
            order.landed(id);
            remove(id);
            resume();
        }
        return known;
    }

    /** The receiving broker has answered with an error. */
    void rejected(int id, Failure failure, String cause) {
        boolean witness = isWitnessInFlight();
        if (!sent.remove(id)) {
            return;
        }
        order.landed(id);
        if (failure == Failure.FINAL) {
            deadLetter(id, cause);
        } else {
            if (failure != Failure.THROTTLED) {
                failed.add(id); // throttled ones are pipelined again, at a lower rate
            }
            sendOneAtATime();
            if (failure != Failure.TEMPORARY && oldest() == id) {
                if (failure == Failure.THROTTLED) {
                    suspectOldest().throttled();
                }
                blame(cause, false);
            } else if (failure != Failure.TEMPORARY && witness) {
                witnesses.failed(id);
            }
            if (!witnessDue && !paused) {
                pause(Math.min(PAUSE_MILLIS_MAX, PAUSE_MILLIS * ++rejections));
            }
        }
        resume();
    }

    /** The connections have ended. Returns how soon to reconnect, or -1 for the usual backoff. */
    long ended(Failure failure, String cause) {
        long millis = -1;
        if (failure != Failure.TEMPORARY && !pending.isEmpty() && sent.contains(oldest())) {
            millis = endedOnOldest(failure, cause);
        } else if (failure != Failure.TEMPORARY && isWitnessInFlight()) {
            boolean counts = failure != Failure.CLOSED || suspectOldest().closedOnWitness();
            // A run of poison messages must not cost a long backoff each.
            lacksWitness = counts && !witnesses.failed(sent.iterator().next());
            millis = lacksWitness ? -1 : 4 * PAUSE_MILLIS;
        }
        if (suspect != null) {
            suspect.probe.cancel();
        }
        unsent.clear();
        order.connectionEnded();
        pending.clear();
        sent.clear();
        failed.clear();
        bytes = 0;
        return millis;
    }

    private long endedOnOldest(Failure failure, String cause) {
        boolean known = isSuspect(oldest());
        Suspect oldest = suspectOldest();
        if (failure == Failure.CLOSED && !oldest.closed(output.nowMillis())) {
            return oldest.probe.needsNoBackoff() ? 0 : -1;
        }
        boolean alone = known && oneAtATime && sent.size() == 1;
        // A broker that is only full discards QoS 0, so that needs no witness.
        Publish packet = pending.get(oldest());
        boolean qos0 = packet != null && RetainedMarker.VALUE.isOn(packet);
        blame(cause, alone && (failure == Failure.FINAL || qos0 || oldest.probe.blamesSize()));
        if (witnessDue || oldest.isPoison()) {
            return 0; // send a witness at once, before a full broker can make room
        }
        lacksWitness = !oldest.isUrgent();
        return oldest.keepsFailing() && !lacksWitness ? 2 * PAUSE_MILLIS : -1;
    }

    private Suspect suspectOldest() {
        if (suspect == null || !isSuspect(oldest())) {
            suspect = new Suspect(oldest(), output.nowMillis() < seriesUntilMillis);
        }
        return suspect;
    }

    private void blame(String cause, boolean isFinal) {
        Suspect blamed = suspectOldest();
        blamed.failed(cause, isFinal);
        witnessDue = blamed.needsWitness() && pending.size() > 1;
    }

    private void acquit() {
        suspect = null;
        witnessDue = false;
        rejections = 0;
    }

    /** Sends the next message, if they go one at a time and its turn has come. */
    private void resume() {
        while (oneAtATime && !paused && sent.isEmpty() && !pending.isEmpty()) {
            if (suspect != null && suspect.isPoison()) {
                seriesUntilMillis =
                        output.nowMillis() + (suspect.probe.sawNetworkFail() ? 0 : SERIES_MILLIS);
                Publish poison = pending.get(oldest());
                if (poison != null && suspect.probe.blamesSize()) {
                    tooLargeBytes = poison.message().bytes();
                }
                output.foundPoison();
                deadLetter(oldest(), suspect.reason());
            } else if (suspect == null && failed.isEmpty() && !pending.containsValue(null)) {
                oneAtATime = false;
                copies().forEach(unsent::add);
                drain();
            } else {
                Publish next =
                        witnessDue && pending.size() > 1
                                ? acknowledged(witnesses.choose(copies()))
                                : pending.get(oldest());
                if (next != null && !maySend(next)) {
                    return;
                }
                witnessDue = false;
                if (next == null) {
                    refetch();
                } else if (suspect != null && isSuspect(next.packetId()) && suspect.probe.isDue()) {
                    probe(suspect.probe, next);
                } else {
                    send(next);
                }
            }
        }
    }

    /** Drops the markers from a witness, so that it is not sent at QoS 0 and is acknowledged. */
    private static @Nullable Publish acknowledged(@Nullable Publish packet) {
        return packet == null
                ? null
                : new Publish(
                        packet.message(),
                        packet.qos(),
                        packet.retain(),
                        packet.dup(),
                        packet.packetId());
    }

    private void probe(CloseProbe probe, Publish packet) {
        sent.add(packet.packetId());
        probe.start(
                output.wire(),
                output,
                () -> {
                    send(packet);
                    output.later(0, this::resume); // it may have been settled without being sent
                });
    }

    /** The oldest messages, up to the first one without a copy. */
    private List<Publish> copies() {
        List<Publish> copies = new ArrayList<>();
        for (Publish each : pending.values()) {
            if (each == null) {
                break;
            }
            copies.add(each);
        }
        return copies;
    }

    private boolean isWitnessInFlight() {
        return oneAtATime
                && suspect != null
                && suspect.needsWitness()
                && sent.size() == 1
                && !sent.contains(oldest());
    }

    private void send(Publish packet) {
        int id = packet.packetId();
        if (!pending.containsKey(id)) {
            return; // settled while it waited, by a response to an earlier transmission
        }
        sent.add(id);
        if (packet.dup() && packet.message().bytes() >= tooLargeBytes) { // not a later replay
            deadLetter(id, "it is at least as large as one that made the broker disconnect");
        } else if (!output.send(order.sending(packet), failed.contains(id))) {
            order.landed(id);
            remove(id);
        }
    }

    private void deadLetter(int id, String reason) {
        Publish packet = pending.get(id);
        if (packet == null) {
            refetch();
        } else {
            remove(id);
            output.deadLetter(packet, reason);
        }
    }

    private void refetch() {
        paused = true;
        output.reconnect("reconnecting to retry rejected messages");
    }

    private void remove(int id) {
        Publish packet = pending.remove(id);
        bytes -= packet == null ? 0 : packet.message().bytes();
        sent.remove(id);
        failed.remove(id);
        witnesses.forget(id);
        order.forget(id);
        if (isSuspect(id)) {
            acquit();
        }
    }

    private void pause(long millis) {
        paused = true;
        output.later(
                millis,
                () -> {
                    paused = false;
                    holdMillis = 0;
                    resume();
                });
    }

    private int oldest() {
        return pending.sequencedKeySet().getFirst();
    }

    private boolean isSuspect(int id) {
        return suspect != null && suspect.packetId == id;
    }
}
