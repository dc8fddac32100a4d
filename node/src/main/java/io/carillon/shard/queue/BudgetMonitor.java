package io.carillon.shard.queue;

import io.carillon.budget.DiskBudget;
import io.carillon.budget.Outlook;
import io.carillon.budget.ShardUsage;
import io.carillon.budget.ShardUsage.Debt;
import io.carillon.record.EvictedRow;
import io.carillon.session.DropRecord;
import io.carillon.session.DurableSession;
import io.carillon.shard.evict.EvictedSessions;
import io.carillon.shard.state.Client;
import io.carillon.shard.state.Loan;
import io.carillon.shard.state.ShardContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reports a shard's loans to the disk budget, and has those that exceed it cut back. */
public final class BudgetMonitor {
    private static final long INTERVAL_MILLIS = 250;
    private static final int LOANS_PER_EXTRA_MILLI = 8;
    private static final int READS_PER_ROUND = 128;

    /** The store returns freed space within this time. */
    private static final long PEAK_MILLIS = 60_000;

    /**
     * So many are reported one by one. The others are grouped by idle time, to within an eighth.
     */
    private static final int FIRST_IN_LINE = 8;

    private final ShardContext shard;
    private final EvictedSessions evicted;
    private final DiskBudget budget;
    private final CutBack cutBack;
    private final History history;
    private boolean scheduled;
    private int nextRead;
    private long sampledMillis;
    private long peakPeriod;
    private long peakBytes;
    private long previousPeakBytes;

    /** The streams of a shard. They rank with protected queues, but yield their oldest messages. */
    public interface History {
        long bytes();

        /** Sets how much to drop in the next second. */
        void cutBack(long bytes);
    }

    public BudgetMonitor(
            ShardContext shard, EvictedSessions evicted, SendScheduler scheduler, History history) {
        this.history = history;
        this.shard = shard;
        this.evicted = evicted;
        this.budget = shard.diskSpace().budget();
        this.cutBack = new CutBack(shard, evicted, scheduler);
    }

    /** Called about once a second. Rounds are more frequent while there are loans. */
    public void tick() {
        int loans = shard.loans().all().size();
        if (!scheduled && (loans > 0 || peakBytes + previousPeakBytes > 0 || history.bytes() > 0)) {
            scheduled = true;
            sampledMillis = shard.now();
            shard.schedule(INTERVAL_MILLIS + loans / LOANS_PER_EXTRA_MILLI, this::round);
        }
    }

    /** The leadership has ended. */
    public void forget() {
        budget.remove(shard.number());
    }

    private void round() {
        scheduled = false;
        if (shard.journal().isOpen()) {
            measure();
            List<Loan> line =
                    shard.loans().all().stream()
                            .sorted(Comparator.comparingLong(Loan::rank))
                            .toList();
            List<Debt> debts = debts(line);
            List<Debt> all = new ArrayList<>(debts);
            long historyBytes = history.bytes();
            if (historyBytes > 0) {
                all.add(new Debt(Debt.PROTECTED, historyBytes, 0));
            }
            long peak = peak(all.stream().mapToLong(Debt::bytes).sum());
            List<Outlook> outlooks = budget.update(new ShardUsage(shard.number(), peak, all));
            apply(line, debts, outlooks);
            if (historyBytes > 0) {
                // Every shard sees the whole excess, and the others' cuts only later.
                double share = 0.5 * historyBytes / Math.max(historyBytes, budget.borrowedBytes());
                history.cutBack((long) Math.ceil(share * outlooks.getLast().excessBytes()));
            }
            if (peak == 0) {
                forget();
            }
            tick();
        }
    }

    /** Queues that need a read take turns. */
    private void measure() {
        long now = shard.now();
        int index = 0;
        for (Loan loan : shard.loans().all()) {
            boolean mayRead = index >= nextRead && index < nextRead + READS_PER_ROUND;
            index++;
            Client client = shard.clients().get(loan.clientId);
            DurableSession session = client == null ? null : client.session;
            if (session == null) {
                if (mayRead) {
                    measureEvicted(loan);
                }
            } else if (session.row().session() != loan.session) {
                loan.cancel();
            } else if (mayRead || session.outbox().isLoaded()) {
                loan.observe(session.outbox(), now);
            }
        }
        nextRead = nextRead + READS_PER_ROUND < index ? nextRead + READS_PER_ROUND : 0;
        shard.loans().settle();
    }

    private void measureEvicted(Loan loan) {
        EvictedRow row = evicted.store().get(loan.clientId);
        if (row == null || row.session().session() != loan.session) {
            loan.cancel();
        } else {
            loan.resize(
                    row.messages(),
                    row.bytes(),
                    shard.settings().queue(loan.clientId).of(row.session().principal()));
        }
    }

    private List<Debt> debts(List<Loan> line) {
        long now = shard.now();
        List<Debt> debts = new ArrayList<>();
        for (Loan loan : line) {
            Debt debt = loan.sample(Math.max(0, now - sampledMillis));
            boolean joins = debts.size() > FIRST_IN_LINE && isAlike(debts.getLast(), debt, now);
            debts.add(joins ? debts.removeLast().plus(debt) : debt);
        }
        return debts;
    }

    private static boolean isAlike(Debt group, Debt next, long nowMillis) {
        return next.isProtected()
                ? group.isProtected()
                : next.idleSinceMillis() - group.idleSinceMillis()
                        <= Math.max(1_000, Math.abs(nowMillis - group.idleSinceMillis()) / 8);
    }

    private long peak(long bytes) {
        long period = shard.now() / PEAK_MILLIS;
        if (period != peakPeriod) {
            peakPeriod = period;
            previousPeakBytes = peakBytes;
            peakBytes = 0;
        }
        peakBytes = Math.max(peakBytes, bytes);
        return Math.max(peakBytes, previousPeakBytes);
    }

    private void apply(List<Loan> line, List<Debt> debts, List<Outlook> outlooks) {
        Map<String, DiskBudget.Borrower> shown = new HashMap<>();
        long excess = 0;
        double protectedFill = 0;
        for (int i = 0; i < debts.size(); i++) {
            Outlook outlook = outlooks.get(i);
            if (debts.get(i).isProtected()) {
                protectedFill = outlook.fill();
            } else {
                excess += outlook.excessBytes();
            }
            if (i < FIRST_IN_LINE) {
                shown.put(
                        DropRecord.shortened(line.get(i).clientId),
                        new DiskBudget.Borrower(debts.get(i).bytes(), outlook.secondsLeft()));
            }
        }
        budget.show(shard.number(), shown);
        shard.loans().setProtectedFill(protectedFill);
        cutBack.start(line, excess);
    }
}
