package io.carillon.budget;

import io.carillon.budget.Debt.Kind;
import io.carillon.bytes.FieldReader;
import io.carillon.bytes.FieldWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * What a node sends to the others: the state of its disk, and what the queues and streams of the
 * shards that it leads use of the disk budget. The fields that an earlier release lacks follow at
 * the end, where it ignores them.
 */
public record BudgetReport(Volume volume, List<ShardUsage> shards) {

    private static final List<Kind> KINDS = List.of(Kind.values());

    public byte[] encode() {

        FieldWriter out =
                new FieldWriter(64)
                        .putNumber(volume.budgetBytes())
                        .putNumber(volume.storeBytes())
                        .putNumber(0) // an unused field
                        .putNumber(shards.size());
        for (ShardUsage usage : shards) {
            out.putNumber(usage.shard())
                    .putNumber(usage.peakBytes())
                    .putNumber(usage.debts().size());
            for (Debt debt : usage.debts()) {
                out.putLong(debt.id()).putNumber(debt.bytes()).putLong(debt.growthPerSecond());
            }
        }
        out.putNumber(volume.ceilingBytes()).putFlag(volume.configured());
        for (ShardUsage usage : shards) {
            out.putNumber(usage.sharesBytes()).putNumber(usage.reservedBytes());
            for (Debt debt : usage.debts()) {
                out.putNumber(KINDS.indexOf(debt.kind()))
                        .putLong(debt.id())
                        .putNumber(debt.count())
                        .putNumber(debt.storedBytes());
            }
        }
        out.putFlag(volume.allowance().capped()).putNumber(volume.allowance().bytes());
        Headroom headroom = volume.headroom();
        out.putFlag(headroom.queues().capped()).putNumber(headroom.queues().bytes());
        out.putNumber(headroom.spareBytes()).putNumber(headroom.marginBytes());
        for (ShardUsage usage : shards) {
            out.putNumber(usage.queues().size());
            for (Debt queues : usage.queues()) {
                out.putNumber(KINDS.indexOf(queues.kind()))
                        .putNumber(queues.count())
                        .putNumber(queues.bytes());
            }
        }
        return out.toBytes();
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

        long ceilingBytes = size(in);
        boolean configured = in.getFlag();
        shards.replaceAll(usage -> completed(usage, in));
        Allowance allowance = in.atEnd() ? Allowance.UNLIMITED : allowance(in);
        Headroom headroom = Headroom.UNLIMITED;
        if (!in.atEnd()) {
            headroom = new Headroom(allowance(in), size(in), size(in));
            shards.replaceAll(usage -> withQueues(usage, in));
        }
        return new BudgetReport(
                new Volume(budgetBytes, storeBytes, ceilingBytes, configured, allowance, headroom),
                shards);
    }

    private static Allowance allowance(FieldReader in) {
        return new Allowance(in.getFlag(), size(in));
    }

    private static ShardUsage withQueues(ShardUsage usage, FieldReader in) {
        List<Debt> queues = new ArrayList<>();
        for (int left = in.getCount(); left > 0; left--) {
            queues.add(new Debt(kind(in), 0, in.getInt(1, Integer.MAX_VALUE), size(in), 0));
        }
        return new ShardUsage(
                usage.shard(),
                usage.peakBytes(),
                usage.sharesBytes(),
                usage.reservedBytes(),
                usage.debts(),
                queues);
    }

    private static List<Debt> debts(FieldReader in) {
        List<Debt> debts = new ArrayList<>();
        for (int left = in.getCount(); left > 0; left--) {
            long id = in.getLong();
            debts.add(new Debt(Kind.QUEUE, id, 1, size(in), in.getLong()));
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
                            kind(in),
                            in.getLong(),
                            in.getInt(1, Integer.MAX_VALUE),
                            debt.bytes(),
                            debt.growthPerSecond(),
                            size(in)));
        }
        return new ShardUsage(usage.shard(), usage.peakBytes(), sharesBytes, reservedBytes, debts);
    }

    private static Kind kind(FieldReader in) {
        return KINDS.get(in.getInt(0, KINDS.size() - 1));
    }

    private static long size(FieldReader in) {
        return in.getNumber(0, Long.MAX_VALUE);
    }
}
