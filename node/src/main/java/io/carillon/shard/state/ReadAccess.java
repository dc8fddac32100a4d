package io.carillon.shard.state;

import io.carillon.loop.AnyThread;
import io.carillon.metadata.Capability;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.StreamFilter;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.record.AccessPeriod;
import io.carillon.record.Queued;
import io.carillon.session.DropRecord;
import io.carillon.session.DurableSession;
import io.carillon.shard.api.QueueKind;
import io.carillon.shard.api.ReadRights;
import io.carillon.topic.TopicScope;
import io.carillon.topic.TopicSets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks what the client of a session may read, and what it could read before. This decides what is
 * queued; the connection still authorizes each delivery. On the shard's loop.
 */
public final class ReadAccess {
    private static final long STALE = -1;

    /** How a client stands to a topic. */
    public enum Verdict {
        READABLE,
        /** It has recently lost the permission, or may just have gained it. */
        WITHHELD,
        DENIED
    }

    private final ShardContext shard;
    private final DurableSubscriber queue;
    private final DurableSession session;
    private final @Nullable ReadRights rights;

    /** By filter, without the unrestricted ones. Shared groups read it on any thread. */
    private volatile Map<String, ReadHistory> histories = Map.of();

    private ReadRights.@Nullable Permissions permissions;
    private long generation = STALE;

    /** There are rules, but the account was not at hand. */
    private boolean unchecked;

    /** False until the histories are restored or estimated. */
    private boolean known;

    /** The first message that was queued before that. */
    private long uncheckedSeq = Long.MAX_VALUE;

    private @Nullable UnreadableMessages unreadable;

    ReadAccess(ShardContext shard, DurableSubscriber queue) {
        this.shard = shard;
        this.queue = queue;
        this.session = queue.session();
        this.rights = queue.kind() == QueueKind.CLIENT ? shard.rights().readers() : null;
    }

    /** Call before the session gets a new filter, so that one row stores both. */
    public void subscribing(TopicFilter filter, boolean byClient) {
        if (rights == null) {
            return;
        }
        known |= session.subscriptions().isEmpty();
        follow(rights);
        String pattern = filter.pattern();
        if (!rights.restricts()
                || StreamFilter.hasPrefix(filter)
                || (byClient && rights.grantsOnlyWhole(session.row(), pattern))) {
            put(filter.text(), ReadHistory.starting(pattern, TopicScope.ALL, 0));
        } else {
            TopicScope scope =
                    permissions != null && permissions.isCurrent()
                            ? permissions.readable(pattern)
                            : null;
            put(filter.text(), ReadHistory.starting(pattern, scope, session.outbox().endSeq()));
            if (scope == null) {
                permissions = null;
                shard.reviews().add(queue.clientId());
            }
        }
    }

    public void unsubscribed(String filter) {
        if (histories.containsKey(filter)) {
            histories.remove(filter);
        }
    }

    /** The session has another login, token or owner. */
    public void loginChanged() {
        generation = STALE;
        if (rights != null) {
            follow(rights);
        }
    }

    /** Applies the current permissions; false if the user's account has to be read first. */
    public boolean refresh() {
        if (rights == null) {
            return true;
        }
        if (permissions == null
                || !permissions.isCurrent()
                || (session.access() == null && isRestricted() && isStored())) {
            generation = STALE;
        }
        follow(rights);
        return !unchecked;
    }

    private void follow(ReadRights acl) {
        long now = acl.generation();
        if (now == generation) {
            return;
        }
        generation = now;
        restore();
        boolean needed = acl.restricts() || isRestricted();
        permissions = needed ? acl.cached(session.row()) : null;
        unchecked = needed && permissions == null;
        if (permissions != null) {
            apply(permissions);
        }
    }

    private void restore() {
        Map<String, List<AccessPeriod>> stored = session.access();
        if (!known && stored != null) {
            known = true;
            stored.forEach(
                    (filter, periods) ->
                            remember(
                                    filter,
                                    ReadHistory.restored(
                                            TopicFilter.of(filter).pattern(), periods)));
            if (isRestricted()) {
                changed();
            }
        }
    }

    private void apply(ReadRights.Permissions current) {
        boolean estimate = !known;
        boolean storeAll = session.access() == null && isStored();
        boolean changed = false;
        known = true;
        for (Subscription subscription : session.subscriptions().values()) {
            TopicFilter filter = subscription.filter();
            if (StreamFilter.hasPrefix(filter)) {
                continue;
            }
            ReadHistory history = histories.get(filter.text());
            if (history == null) {
                TopicScope former =
                        estimate ? current.formerlyReadable(filter.pattern()) : TopicScope.ALL;
                history =
                        ReadHistory.starting(
                                filter.pattern(), former, former.isAll() ? 0 : estimatedFromSeq());
            }
            TopicScope scope = current.readable(filter.pattern());
            if (estimate || storeAll || !history.endsWith(scope)) {
                changed |= !history.isUnrestricted() || !scope.isAll();
                ReadHistory next = then(history, scope);
                save(filter.text(), storeAll ? next.coveringBacklog() : next);
            }
        }
        if (changed) {
            changed();
        }
    }

    /**
     * While histories cannot be stored, a restart hides a revocation. So the estimate then spares a
     * backlog of which no connection has denied anything, until the upgrade is finalized.
     */
    private long estimatedFromSeq() {
        return isStored() || session.outbox().size().withheld() > 0
                ? 0
                : Math.min(uncheckedSeq, session.outbox().endSeq());
    }

    private ReadHistory then(ReadHistory history, @Nullable TopicScope scope) {
        return history.endsWith(scope)
                ? history
                : history.then(scope, session.outbox().endSeq(), shard.clock().earliestMillis());
    }

    private void changed() {
        unreadable = null;
        shard.trie().scopesChanged(queue, session.subscriptions().values());
    }

    private boolean isStored() {
        return shard.settings().features().allows(Capability.READ_SCOPES);
    }

    private void remember(String filter, ReadHistory history) {
        if (history.isUnrestricted()) {
            unsubscribed(filter);
            return;
        }
        if (histories.isEmpty()) {
            histories = new ConcurrentHashMap<>(2);
        }
        histories.put(filter, history);
    }

    private void put(String filter, ReadHistory history) {
        remember(filter, history);
        // The first row with a history implies that the others are complete too.
        if (isStored() && (session.access() != null || session.subscriptions().isEmpty())) {
            session.setAccess(filter, stored(history));
        }
    }

    /**
     * The row joins the next record, so it is durable with the first message that depends on it.
     */
    private void save(String filter, ReadHistory history) {
        remember(filter, history);
        if (isStored() && (session.access() != null || permissions != null)) {
            session.setAccess(filter, stored(history));
            Client.Feed feed = queue.client().feed;
            (feed == null ? new ReplayProgress(shard, session) : feed.progress()).rewrite(filter);
        }
    }

    private static List<AccessPeriod> stored(ReadHistory history) {
        return history.isUnrestricted() ? List.of() : history.stored();
    }

    /** Decides on a new message. */
    public Verdict verdict(Topic topic) {
        if (rights == null) {
            return Verdict.READABLE;
        }
        follow(rights);
        if (mayRead(topic)) {
            return Verdict.READABLE;
        }
        if (!refresh()) {
            // The message is kept until the account tells whether the topic was granted.
            histories.forEach(
                    (filter, history) -> {
                        if (history.matches(topic) && !history.endsWith(null)) {
                            save(filter, then(history, null));
                        }
                    });
            shard.reviews().add(queue.clientId());
            return Verdict.WITHHELD;
        }
        if (mayRead(topic)) {
            return Verdict.READABLE;
        }
        return isForfeited(topic, session.outbox().endSeq()) ? Verdict.DENIED : Verdict.WITHHELD;
    }

    /**
     * Whether to queue a new message; counts the drop otherwise. Withheld ones get only free space.
     */
    public boolean admits(Message message, QoS qos) {
        Verdict verdict = verdict(message.topic());
        if (verdict == Verdict.READABLE) {
            if (unchecked) {
                uncheckedSeq = Math.min(uncheckedSeq, session.outbox().endSeq());
                if (!known || !session.outbox().hasRoom()) {
                    shard.reviews().add(queue.clientId());
                }
            }
            return true;
        }
        if (verdict == Verdict.WITHHELD
                && (queue.isProtected()
                        || !session.outbox().isFullFor(message.bytes())
                        || (permissions == null && shard.loans().mayBorrow(queue)))) {
            unreadable().added();
            return true;
        }
        shard.metrics().queues.withheldDropped.increment();
        shard.decided(queue.client(), message.topic(), qos, DropRecord.Reason.NOT_ALLOWED);
        return false;
    }

    /** By the last known permissions. */
    public boolean mayRead(Topic topic) {
        if (!isRestricted()) {
            return true;
        }
        boolean denied = false;
        for (ReadHistory history : histories.values()) {
            if (history.matches(topic)) {
                if (history.current().includes(topic)) {
                    return true;
                }
                denied = true;
            }
        }
        return !denied || hasUnrestrictedFilter(topic, false);
    }

    /** True if the client never had the permission for this entry, or lost it too long ago. */
    public boolean isForfeited(Queued entry) {
        Message message = entry.message();
        return isRestricted()
                && message != null
                && isForfeited(message.topic(), entry.seq())
                && !hasUnrestrictedFilter(message.topic(), true);
    }

    private boolean isForfeited(Topic topic, long seq) {
        boolean forfeited = false;
        for (ReadHistory history : histories.values()) {
            // Earlier entries came through another subscription.
            if (history.matches(topic) && seq >= history.periods().getFirst().fromSeq()) {
                if (seq
                        >= history.keptFrom(
                                topic, shard.clock().earliestMillis(), withholdMillis())) {
                    return false;
                }
                forfeited = true;
            }
        }
        return forfeited;
    }

    /** A stream reader authorizes each message before it queues it. */
    private boolean hasUnrestrictedFilter(Topic topic, boolean orStream) {
        for (Subscription subscription : session.subscriptions().values()) {
            TopicFilter filter = subscription.filter();
            StreamFilter stream = orStream ? StreamFilter.of(filter) : null;
            if (!histories.containsKey(filter.text())
                    && TopicSets.matches(
                            stream == null ? filter.pattern() : stream.pattern(), topic.name())) {
                return true;
            }
        }
        return false;
    }

    /** False if the client could always read all that it subscribes to. */
    public boolean isRestricted() {
        return !histories.isEmpty();
    }

    boolean hasChanged() {
        return histories.values().stream().anyMatch(each -> each.periods().size() > 1);
    }

    /** Whether the timeout has passed for a former permission. */
    boolean hasTimedOut(long nowMillis) {
        return histories.values().stream()
                .anyMatch(each -> each.hasPeriodEndedBy(nowMillis - withholdMillis()));
    }

    /** All messages that were forfeited at that time are gone. */
    void swept(long millis) {
        if (hasTimedOut(millis)) {
            histories.forEach(
                    (filter, history) -> save(filter, history.since(millis - withholdMillis())));
            shard.trie().scopesChanged(queue, session.subscriptions().values());
        }
    }

    private long withholdMillis() {
        return Objects.requireNonNull(rights).withholdMillis();
    }

    /** A new one after each change of permissions. */
    public UnreadableMessages unreadable() {
        if (unreadable == null) {
            unreadable = new UnreadableMessages(shard, queue);
        }
        return unreadable;
    }

    @AnyThread
    @Nullable ReadHistory history(TopicFilter filter) {
        return histories.get(filter.text());
    }
}
