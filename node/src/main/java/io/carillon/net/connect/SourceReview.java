package io.carillon.net.connect;

import io.carillon.auth.AccessDecision;
import io.carillon.auth.Identity;
import io.carillon.auth.remote.CallFailure;
import io.carillon.auth.source.ClientDecisions;
import io.carillon.auth.source.ClientDecisions.Subscribed;
import io.carillon.auth.source.Inquiry;
import io.carillon.auth.source.RecheckQueue;
import io.carillon.auth.source.SourceChain;
import io.carillon.auth.source.SourceLogin;
import io.carillon.loop.AnyThread;
import io.carillon.loop.OnEventLoop;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Will;
import io.carillon.net.connection.BrokerServices;
import io.carillon.net.connection.Client;
import io.carillon.net.connection.ClientConnection;
import io.carillon.net.loop.Timeouts;
import io.carillon.net.publish.PublishTarget;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Rechecks what external sources (services and databases) have decided for a connected client:
 * first its login, then its subscriptions and its will. An outage revokes nothing.
 */
@OnEventLoop
final class SourceReview extends Timeouts.Entry implements RecheckQueue.Recheck {
    private static final long NEVER = Long.MAX_VALUE;
    private static final long RETRY_NANOS_MIN = TimeUnit.SECONDS.toNanos(3);
    private static final long RETRY_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

    /**
     * A will that the shard has dropped cannot be restored, so the shard learns of a denial only
     * once it has lasted this long, or after an invalidation.
     */
    private static final long WILL_GRACE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /**
     * How long a source that answers only with 404 counts as unavailable. Some services deny with
     * that status.
     */
    private static final long NOT_FOUND_NANOS = TimeUnit.MINUTES.toNanos(5);

    private static final CompletableFuture<Boolean> SUCCEEDED =
            CompletableFuture.completedFuture(true);

    record Listener(
            Consumer<Identity> renew, Consumer<Boolean> willAllowed, Runnable permissionsChanged) {}

    private final ClientConnection connection;
    private final BrokerServices broker;
    private final Client client;
    private final Listener listener;
    private final SourceChain chain;
    private final @Nullable SourceLogin login;
    private final @Nullable ClientDecisions decisions;

    /** The fraction of a lifetime after which this client rechecks, to spread out a fleet. */
    private final double phase;

    private final @Nullable PublishTarget will;
    private Map<String, String> attributes;
    private long willAskedAt;
    private long willDeniedSince = NEVER;
    private long distrustedAt;
    private long outdatedAt;
    private long dueAt = NEVER;

    /** Since when rechecks fail or a subscription is denied. Retries back off with this time. */
    private long retryingSince = NEVER;

    private boolean running;
    private boolean topicsOutdated;
    private volatile long reviewedAt;
    private volatile long reviewedGeneration;

    SourceReview(
            ClientConnection connection,
            BrokerServices broker,
            Client client,
            @Nullable Will will,
            Listener listener) {
        this.connection = connection;
        this.broker = broker;
        this.client = client;
        this.listener = listener;
        login = SourceLogin.recheckedOf(client.identity());
        decisions = ClientDecisions.of(client.identity());
        chain = login == null ? Objects.requireNonNull(decisions).chain() : login.chain();
        this.will =
                will == null || decisions == null
                        ? null
                        : new PublishTarget(will.message().topic(), will.qos(), will.retain());
        willAskedAt = decisions == null ? NEVER : decisions.connectedAt();
        reviewedAt = login == null ? willAskedAt : Math.min(willAskedAt, login.checkedAt());
        reviewedGeneration = broker.access().generation();
        attributes = client.identity().attributes();
        phase = new SplittableRandom(client.id().hashCode()).nextDouble(0.5, 0.95);
    }

    static boolean appliesTo(Identity identity) {
        return identity.external() != null || SourceLogin.recheckedOf(identity) != null;
    }

    void connected() {
        schedule(true);
        reviewIfNeeded();
    }

    void stop() {
        dueAt = NEVER;
        connection.deliveryLoop().timeouts().clear(this);
        chain.rechecks().remove(this);
    }

    /** A withdrawn login ends the permissions from sources, but not those of the local ACL. */
    boolean forbidsWill() {
        return willDeniedSince != NEVER
                || (decisions != null && login != null && login.whyWithdrawn() != null);
    }

    void subscribed(Subscribed subscription) {
        dueBy(
                isDenied(subscription)
                        ? chain.clock().now() + RETRY_NANOS_MIN
                        : subscription.answers().askedAt() + topicInterval());
    }

    /**
     * Rechecks all topics, because their answers may be based on outdated values, such as the
     * client's previous attributes.
     */
    void recheckTopics() {
        topicsOutdated = true;
        var _ = start();
    }

    /**
     * Asks again after an invalidation, or if a changed local rule now leaves a decision to a
     * source.
     */
    @AnyThread
    void reviewIfNeeded() {
        if (invalidatedAt() > reviewedAt || reviewedGeneration != broker.access().generation()) {
            post(this::review);
        }
    }

    private void review() {
        if (running || connection.isClosed()) {
            return;
        }
        boolean rulesChanged = reviewedGeneration != broker.access().generation();
        reviewedGeneration = broker.access().generation();
        if (chain.clock().namedAt(client.identity().userName()) > reviewedAt
                || !client.identity().attributes().equals(attributes)
                || (rulesChanged
                        && subscriptions().values().stream()
                                .anyMatch(each -> decide(each).isPending()))) {
            var _ = start();
        } else if (invalidatedAt() > reviewedAt) {
            chain.rechecks().add(this, true);
        }
    }

    @Override
    protected void timedOut() {
        chain.rechecks().add(this, false);
    }

    @Override
    @AnyThread
    public void post(Runnable task) {
        connection.deliveryLoop().post(task);
    }

    @Override
    public CompletableFuture<?> start() {
        if (running || connection.isClosed()) {
            return SUCCEEDED;
        }
        stop();
        running = true;
        reviewedAt = chain.clock().now();
        reviewedGeneration = broker.access().generation();
        return checkLogin()
                .thenCompose(
                        loginChecked ->
                                checkTopics()
                                        .thenApply(topicsChecked -> loginChecked && topicsChecked))
                .whenCompleteAsync(
                        (succeeded, error) -> finished(error == null && succeeded), this::post);
    }

    /** Completes on the event loop; with false if the source is unavailable. */
    private CompletableFuture<Boolean> checkLogin() {
        SourceLogin own = login;
        if (own == null) {
            return SUCCEEDED;
        }
        long interval =
                own.affectsTopics() && hasDenial()
                        ? Math.min(RETRY_NANOS_MIN, loginInterval(own))
                        : loginInterval(own);
        if (own.checkedAt() > Math.max(invalidatedAt(), reviewedAt - interval)) {
            applyLogin(own); // a denial may have caused a recheck
            return SUCCEEDED;
        }
        return own.recheck(notBefore(interval))
                .handleAsync(
                        (_, error) -> {
                            applyLogin(own);
                            return error == null;
                        },
                        this::post);
    }

    private void applyLogin(SourceLogin own) {
        String withdrawn = own.whyWithdrawn();
        if (connection.isClosed()) {
            return;
        }
        if (withdrawn != null) {
            connection.expel(ReasonCode.NOT_AUTHORIZED, withdrawn);
            return;
        }
        Identity current = client.identity();
        Identity fresh =
                broker.access()
                        .complete(
                                own.login(),
                                current.withGrant(own.grant().withExpiry(current.grant().expiry()))
                                        .withExternal(null));
        if ((fresh.external() == null) != (decisions == null)) {
            connection.close(
                    ReasonCode.MAXIMUM_CONNECT_TIME,
                    "the client's permissions have changed; connect again");
        } else if (!fresh.grant().equals(current.grant())) {
            listener.renew().accept(fresh);
        }
    }

    private CompletableFuture<Boolean> checkTopics() {
        ClientDecisions own = decisions;
        Identity identity = client.identity();
        boolean all = topicsOutdated || !identity.attributes().equals(attributes);
        topicsOutdated = false;
        attributes = identity.attributes();
        if (own == null || connection.isClosed()) {
            return SUCCEEDED;
        }
        listener.permissionsChanged()
                .run(); // the login's answers apply even if the topics cannot be checked
        if (all) {
            outdatedAt = chain.clock().now();
        }
        long notBefore = Math.max(distrustedAt, notBefore(topicInterval()));
        long askAgainBefore = Math.max(notBefore, outdatedAt);
        Map<String, Subscribed> before = new HashMap<>(own.subscriptions());
        Map<String, QoS> filters = new LinkedHashMap<>();
        before.forEach(
                (text, each) -> {
                    if (each.answers().askedAt() < askAgainBefore || isDenied(each)) {
                        filters.put(text, each.qos());
                    }
                });
        CompletableFuture<?> subscriptions =
                new SubscriptionChecks(connection, broker, identity, own, notBefore)
                        .ask(filters)
                        .thenAcceptAsync(answers -> install(before, answers), this::post);
        PublishTarget target = will;
        CompletableFuture<?> willChecked =
                target == null
                                || (willDeniedSince == NEVER
                                        && willAskedAt >= askAgainBefore
                                        && (login == null || willAskedAt > login.checkedAt()))
                        ? SUCCEEDED
                        : own.inquire(
                                        identity,
                                        notBefore,
                                        who -> target.decide(broker.access(), who))
                                .thenAcceptAsync(this::applyToWill, this::post);
        return CompletableFuture.allOf(subscriptions, willChecked)
                .handle((_, error) -> error == null);
    }

    private void install(Map<String, Subscribed> before, Map<String, Subscribed> answers) {
        if (!connection.isClosed() && !answers.isEmpty()) {
            answers.forEach(
                    (text, fresh) -> {
                        Subscribed old = before.get(text);
                        if (old != null && !isDenied(old) && isDenied(fresh)) {
                            requireRoute(old.answers().askedAt());
                        }
                    });
            // A SUBSCRIBE may have installed a newer answer meanwhile.
            before.forEach(
                    (text, old) ->
                            subscriptions().replace(text, old, answers.getOrDefault(text, old)));
            listener.permissionsChanged().run();
        }
    }

    private void applyToWill(Inquiry answers) {
        boolean allowed = answers.decision().allowed();
        if (!allowed && willDeniedSince == NEVER) {
            requireRoute(willAskedAt);
        }
        boolean invalidated = invalidatedAt() > willAskedAt;
        willAskedAt = answers.askedAt();
        willDeniedSince = allowed ? NEVER : Math.min(willDeniedSince, reviewedAt);
        if (!connection.isClosed()
                && (allowed || invalidated || reviewedAt - willDeniedSince >= WILL_GRACE_NANOS)) {
            listener.willAllowed().accept(allowed);
        }
    }

    /** Fails the recheck of a permission if its denial may be a proxy's 404 during an outage. */
    private void requireRoute(long allowedAt) {
        if (allowedAt > Math.max(invalidatedAt(), outdatedAt)
                && reviewedAt - retryingSince < NOT_FOUND_NANOS
                && chain.isOnlyNotFoundSince(retryingSince)) {
            distrustedAt = chain.clock().now();
            throw new CompletionException(CallFailure.GATEWAY.exception("status 404"));
        }
    }

    private void finished(boolean succeeded) {
        running = false;
        if (topicsOutdated) {
            var _ = start();
        } else if (!connection.isClosed()) {
            schedule(succeeded);
            reviewIfNeeded();
        }
    }

    private void schedule(boolean succeeded) {
        long now = chain.clock().now();
        retryingSince = succeeded && !hasDenial() ? NEVER : Math.min(retryingSince, now);
        long next =
                retryingSince == NEVER
                        ? NEVER
                        : now
                                + Math.clamp(
                                        (now - retryingSince) / 4,
                                        RETRY_NANOS_MIN,
                                        RETRY_NANOS_MAX);
        if (succeeded) {
            long oldest =
                    subscriptions().values().stream()
                            .mapToLong(each -> each.answers().askedAt())
                            .reduce(will == null ? NEVER : willAskedAt, Math::min);
            next = oldest == NEVER ? next : Math.min(next, oldest + topicInterval());
            next = login == null ? next : Math.min(next, login.checkedAt() + loginInterval(login));
        }
        dueBy(next);
    }

    private void dueBy(long time) {
        if (time >= dueAt || running || connection.isClosed()) {
            return;
        }
        dueAt = time;
        long delay = time - chain.clock().now();
        if (delay > 0) {
            connection.deliveryLoop().timeouts().set(this, delay);
        } else {
            timedOut();
        }
    }

    /** Returns the time from which answers are reused: at most half an interval ago. */
    private long notBefore(long interval) {
        return Math.max(invalidatedAt(), reviewedAt - interval / 2);
    }

    private long invalidatedAt() {
        return chain.clock().invalidatedAt(client.identity().userName());
    }

    private long loginInterval(SourceLogin own) {
        return (long) (own.lifetimeNanos() * phase);
    }

    private long topicInterval() {
        return (long) (Objects.requireNonNull(decisions).permissionNanos() * phase);
    }

    private Map<String, Subscribed> subscriptions() {
        return decisions == null ? Map.of() : decisions.subscriptions();
    }

    private boolean hasDenial() {
        return willDeniedSince != NEVER
                || subscriptions().values().stream().anyMatch(this::isDenied);
    }

    private boolean isDenied(Subscribed subscription) {
        return !decide(subscription).allowed();
    }

    /** Decides by the subscription's stored answers, the current login and the local rules. */
    private AccessDecision decide(Subscribed subscription) {
        return broker.access()
                .whySubscribe(
                        client.identity().withExternal(subscription.answers()),
                        subscription.filter(),
                        subscription.qos());
    }
}
