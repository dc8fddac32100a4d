package io.carillon.apps.run;

import io.carillon.apps.client.Client;
import io.carillon.apps.client.Inbox;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Waits for what an application needs, and throws a {@link Violation} otherwise. For one thread.
 */
public final class Expectations {
    private final Semaphore changes = new Semaphore(0);
    private final boolean allowsRedelivery;
    private Duration timeout;

    Expectations(Duration timeout, boolean allowsRedelivery) {
        this.timeout = timeout;
        this.allowsRedelivery = allowsRedelivery;
    }

    /** Makes the waiting thread check again. Any thread may call it. */
    void changed() {
        changes.release();
    }

    public Duration timeout() {
        return timeout;
    }

    void setTimeout(Duration other) {
        timeout = other;
    }

    /** Waits for a condition that changes when a client connects or receives. */
    public void eventually(String event, BooleanSupplier condition) {
        if (!await(condition)) {
            throw new Violation(Violation.Kind.MISSING, "timed out waiting for " + event);
        }
    }

    public void success(CompletableFuture<?> request) {
        var _ = request.whenComplete((_, _) -> changed());
        eventually("an acknowledgement", request::isDone);
        if (request.isCompletedExceptionally()) {
            throw new Violation(
                    Violation.Kind.MISSING, "a request failed: " + request.exceptionNow());
        }
    }

    public void received(Client client, String text) {
        atLeastOnce(client.inbox(), List.of(text));
    }

    public void atLeastOnce(Inbox inbox, List<String> texts) {
        for (String text : texts) {
            if (!await(() -> inbox.contains(text))) {
                long missing = texts.stream().filter(each -> !inbox.contains(each)).count();
                throw new Violation(
                        Violation.Kind.MISSING,
                        "%s lacks %d of %d messages, first %s"
                                .formatted(inbox, missing, texts.size(), text));
            }
        }
    }

    /** Each text arrives once. During faults, only QoS 2 excludes duplicates. */
    public void once(Inbox inbox, List<String> texts) {
        atLeastOnce(inbox, texts);
        for (String text : texts) {
            Inbox.Arrival arrival = inbox.arrival(text);
            if (arrival.count() > 1 && (!allowsRedelivery || arrival.message().qos() == 2)) {
                throw new Violation(
                        Violation.Kind.DUPLICATE,
                        "%s got %s %d times".formatted(inbox, text, arrival.count()));
            }
        }
    }

    public void onceInOrder(Inbox inbox, List<String> texts) {
        once(inbox, texts);
        inOrder(inbox, texts);
    }

    public void inOrder(Inbox inbox, List<String> texts) {
        atLeastOnce(inbox, texts);
        for (int i = 1; i < texts.size(); i++) {
            if (inbox.arrival(texts.get(i)).position()
                    < inbox.arrival(texts.get(i - 1)).position()) {
                throw new Violation(
                        Violation.Kind.ORDER,
                        "%s got %s before %s".formatted(inbox, texts.get(i), texts.get(i - 1)));
            }
        }
    }

    /** The client's last message on the topic has this text. */
    public void latest(Client client, String topic, String text) {
        Inbox inbox = client.inbox();
        if (!await(() -> inbox.latest(topic).equals(text))) {
            throw new Violation(
                    Violation.Kind.STATE,
                    "%s shows '%s' instead of '%s' for %s"
                            .formatted(client, inbox.latest(topic), text, topic));
        }
    }

    public void state(boolean isRight, String otherwise) {
        if (!isRight) {
            throw new Violation(Violation.Kind.STATE, otherwise);
        }
    }

    private boolean await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            while (!condition.getAsBoolean()) {
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    return false;
                }
                var _ = changes.tryAcquire(left, TimeUnit.NANOSECONDS);
                changes.drainPermits();
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException();
        }
    }
}
