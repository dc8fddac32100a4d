package io.carillon.budget;

import io.carillon.budget.ShardUsage.Debt;
import io.carillon.bytes.FieldReader;
import io.carillon.bytes.FieldWriter;
import java.util.ArrayList;
import java.util.List;

/** What a node tells the others: its disk, and the borrowers of the shards that it leads. */
public record BudgetReport(Volume volume, List<ShardUsage> shards) {
    public byte[] encode() {
        FieldWriter out =
                new FieldWriter(64)
                        .putNumber(volume.budgetBytes())
                        .putNumber(volume.storeBytes())
                        .putNumber(volume.shortBytes())
                        .putNumber(shards.size());
        for (ShardUsage usage : shards) {
            out.putNumber(usage.shard())
                    .putNumber(usage.peakBytes())
                    .putNumber(usage.debts().size());
            for (Debt debt : usage.debts()) {
                out.putLong(debt.idleSinceMillis())
                        .putNumber(debt.bytes())
                        .putLong(debt.growthPerSecond());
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
        Volume volume = new Volume(size(in), size(in), size(in));
        List<ShardUsage> shards = new ArrayList<>();
        for (int left = in.getCount(); left > 0; left--) {
            shards.add(new ShardUsage(in.getInt(0, Short.MAX_VALUE), size(in), debts(in)));
        }
        return new BudgetReport(volume, shards);
    }

    private static List<Debt> debts(FieldReader in) {
        List<Debt> debts = new ArrayList<>();
        for (int left = in.getCount(); left > 0; left--) {
            debts.add(new Debt(in.getLong(), size(in), in.getLong()));
        }
        return debts;
    }

    private static long size(FieldReader in) {
        return in.getNumber(0, Long.MAX_VALUE);
    }
}
