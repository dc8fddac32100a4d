package io.carillon.budget;

import io.carillon.budget.Debt.Kind;
import io.carillon.bytes.FieldReader;
import io.carillon.bytes.FieldWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a node sends to the others: its disk, and the borrowers of the shards that it leads. The
 * fields that an earlier release lacks follow at the end, where it ignores them.
 *
 * @param volume null from 0.2.0, whose budget shrinks when other files take space
 */
public record BudgetReport(@Nullable Volume volume, List<ShardUsage> shards) {
    /** In place of a queue's time, so that 0.2.0 ranks it last. */
    private static final long LAST = Long.MAX_VALUE;

    private static final List<Kind> KINDS = List.of(Kind.values());

    public byte[] encode() {
        Volume disk = Objects.requireNonNull(volume);
        FieldWriter out =
                new FieldWriter(64)
                        .putNumber(disk.budgetBytes())
                        .putNumber(disk.storeBytes())
                        .putNumber(0) // a shortage, for which 0.2.0 would delete messages
                        .putNumber(shards.size());
        for (ShardUsage usage : shards) {
            out.putNumber(usage.shard())
                    .putNumber(usage.peakBytes())
                    .putNumber(usage.debts().size());
            for (Debt debt : usage.debts()) {
                out.putLong(debt.kind() == Kind.QUEUE ? debt.id() : LAST)
                        .putNumber(debt.bytes())
                        .putLong(debt.growthPerSecond());
            }
        }
        out.putNumber(disk.ceilingBytes()).putFlag(disk.configured());
        for (ShardUsage usage : shards) {
            out.putNumber(usage.sharesBytes()).putNumber(usage.reservedBytes());
            for (Debt debt : usage.debts()) {
                out.putNumber(KINDS.indexOf(debt.kind()))
                        .putLong(debt.id())
                        .putNumber(debt.count())
                        .putNumber(debt.storedBytes());
            }
        }
        return out.putFlag(disk.allowance().capped()).putNumber(disk.allowance().bytes()).toBytes();
    }

    /**
     * Ignores fields that a later release appends.
     *
     * @throws IllegalArgumentException if the report is corrupt
     */
    public static BudgetReport decode(byte[] bytes) {
        FieldReader in =
                new FieldReader(bytes, () -> new IllegalArgumentException("corrupt budget report"));
        long budgetBytes = size(in);
        long storeBytes = size(in);
        var _ = size(in);
        List<ShardUsage> shards = new ArrayList<>();
        for (int left = in.getCount(); left > 0; left--) {
            shards.add(new ShardUsage(in.getInt(0, Short.MAX_VALUE), size(in), 0, 0, debts(in)));
        }
        if (in.atEnd()) {
            return new BudgetReport(null, shards);
        }
        long ceilingBytes = size(in);
        boolean configured = in.getFlag();
        shards.replaceAll(usage -> completed(usage, in));
        Allowance allowance =
                in.atEnd() ? Allowance.UNLIMITED : new Allowance(in.getFlag(), size(in));
        return new BudgetReport(
                new Volume(budgetBytes, storeBytes, ceilingBytes, configured, allowance), shards);
    }

    private static List<Debt> debts(FieldReader in) {
        List<Debt> debts = new ArrayList<>();
        for (int left = in.getCount(); left > 0; left--) {
            long id = in.getLong();
            debts.add(
                    new Debt(
                            id == LAST ? Kind.UNSPECIFIED : Kind.QUEUE,
                            id,
                            1,
                            size(in),
                            in.getLong()));
        }
        return debts;
    }

    private static ShardUsage completed(ShardUsage usage, FieldReader in) {
        long sharesBytes = size(in);
        long reservedBytes = size(in);
        List<Debt> debts = new ArrayList<>();
        for (Debt debt : usage.debts()) {
            debts.add(
                    new Debt(
                            KINDS.get(in.getInt(0, KINDS.size() - 1)),
                            in.getLong(),
                            in.getInt(1, Integer.MAX_VALUE),
                            debt.bytes(),
                            debt.growthPerSecond(),
                            size(in)));
        }
        return new ShardUsage(usage.shard(), usage.peakBytes(), sharesBytes, reservedBytes, debts);
    }

    private static long size(FieldReader in) {
        return in.getNumber(0, Long.MAX_VALUE);
    }
}
