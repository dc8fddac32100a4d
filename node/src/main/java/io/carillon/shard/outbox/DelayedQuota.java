package io.carillon.shard.outbox;

import io.carillon.record.PendingMessage;
import io.carillon.record.Rows;
import io.carillon.record.ShardRecord.RowChange;
import io.carillon.record.ShardRecord.Totals;
import io.carillon.shard.api.DelaySettings;
import io.carillon.shard.state.ShardContext;
import io.carillon.shard.store.FeatureKeys;
import io.carillon.shard.store.Spaces;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts a shard's delayed messages, in total and per user. The counts are rows, with a small
 * cache.
 */
final class DelayedQuota {
    private static final int CACHED_USERS = 256;

    private final ShardContext shard;
    private final FeatureKeys keys;
    private final LinkedHashMap<String, Totals> users = new LinkedHashMap<>();
    private Totals total = Totals.NONE;

    DelayedQuota(ShardContext shard) {
        this.shard = shard;
        this.keys = new FeatureKeys(shard.number());
        setTotal(read(keys.key(FeatureKeys.DELAYED_TOTALS)));
    }

    boolean isEmpty() {
        return total.messages() == 0;
    }

    void forget() {
        setTotal(Totals.NONE);
    }

    boolean admits(PendingMessage row) {
        DelaySettings limits = shard.settings().features().delayed();
        int bytes = row.message().bytes();
        Totals user = of(row.owner());
        return user.messages() < limits.userMessagesMax()
                && user.bytes() + bytes <= limits.userBytesMax()
                && shard.metrics().delayedBytes.get() + bytes <= limits.bytesMax();
    }

    /**
     * Adds (1) or removes (-1) messages.
     *
     * @param rows gets the changed counts
     * @param append stores the rows; nothing is counted if it throws
     */
    void count(int sign, List<PendingMessage> messages, List<RowChange> rows, Runnable append) {
        Map<String, Totals> changed = new LinkedHashMap<>();
        Totals sum = total;
        for (PendingMessage each : messages) {
            long bytes = (long) sign * each.message().bytes();
            changed.put(
                    each.owner(),
                    changed.computeIfAbsent(each.owner(), this::of).plus(sign, bytes));
            sum = sum.plus(sign, bytes);
        }
        changed.forEach(
                (user, totals) -> rows.add(row(keys.key(FeatureKeys.DELAYED_USER, user), totals)));
        rows.add(row(keys.key(FeatureKeys.DELAYED_TOTALS), sum));
        append.run();
        setTotal(sum);
        users.putAll(changed);
        while (users.size() > CACHED_USERS) {
            users.pollFirstEntry();
        }
    }

    private static RowChange row(byte[] key, Totals totals) {
        return FeatureKeys.change(key, totals.messages() == 0 ? null : Rows.encode(totals));
    }

    private Totals of(String user) {
        Totals cached = users.get(user);
        if (cached != null) {
            return cached;
        }
        shard.journal().flush();
        return read(keys.key(FeatureKeys.DELAYED_USER, user));
    }

    private Totals read(byte[] key) {
        byte[] row = shard.store().get(Spaces.COUNTERS, key);
        return row == null ? Totals.NONE : Rows.decodeTotals(row);
    }

    private void setTotal(Totals next) {
        shard.metrics().delayedMessages.addAndGet(next.messages() - total.messages());
        shard.metrics().delayedBytes.addAndGet(next.bytes() - total.bytes());
        total = next;
    }
}
