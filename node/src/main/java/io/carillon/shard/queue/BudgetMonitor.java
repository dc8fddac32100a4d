package io.carillon.shard.queue;

import io.carillon.budget.Debt;
import io.carillon.budget.Density;
import io.carillon.budget.DiskBudget;
import io.carillon.budget.Outlook;
import io.carillon.budget.RecentPeak;
import io.carillon.budget.ShardBudget;
import io.carillon.budget.ShardUsage;
import io.carillon.record.EvictedRow;
import io.carillon.session.DropRecord;
import io.carillon.session.DurableSession;
import io.carillon.session.QueueLimits;
import io.carillon.shard.evict.EvictedSessions;
import io.carillon.shard.retained.store.RetainedMessages;
import io.carillon.shard.state.Client;
import io.carillon.shard.state.Loan;
import io.carillon.shard.state.ShardContext;
import io.carillon.shard.store.Keys;
import io.carillon.shard.store.Spaces;
import io.carillon.storage.Footprint;
import io.carillon.storage.Space;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Reports what a shard's queues have borrowed from the disk budget, and trims those that exceed it.
 */
public final class BudgetMonitor {
    private static final long INTERVAL_MILLIS = 250;
    private static final int LOANS_PER_EXTRA_MILLI = 8;
    private static final int READS_PER_ROUND = 128;

    /**
     * This many queues that borrow from the budget are reported individually. The others are
     * grouped by size, to within a sixteenth.
     */
    private static final int FIRST_IN_LINE = 8;

    /** A shard's retained messages count from this size on, so that a few cause no rounds. */
    private static final long RETAINED_BYTES_MIN = 4 << 20;

    private final ShardContext shard;
    private final EvictedSessions evicted;
    private final DiskBudget budget;
    private final CutBack cutBack;
    private final History history;
    private final RecentPeak peak = new RecentPeak();
    private final Density retainedDensity = new Density();
    private boolean scheduled;
    private boolean reported;
    private int nextRead;
    private long sampledMillis;

    /** The streams of a shard. */
    public interface History {
        /** One for each stream that has messages here. */
        List<Debt> debts();

        long reservedBytes();

        void cutBack(ShardBudget limits);
    }

    private record Sample(Loan loan, Debt debt) {}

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
        if (!scheduled
                && (loans > 0
                        || reported
                        || retainedBytes() > RETAINED_BYTES_MIN
                        || history.reservedBytes() > 0
                        || !history.debts().isEmpty())) {
            scheduled = true;
            sampledMillis = shard.now();
            shard.schedule(INTERVAL_MILLIS + loans / LOANS_PER_EXTRA_MILLI, this::round);
        }
    }

    /** Withdraws this shard's loans from the budget when the leadership ends. */
    public void forget() {
        reported = false;
        budget.remove(shard.number());
        shard.loans().setProtectedFill(0);
    }

    private void round() {
        scheduled = false;
        if (!shard.journal().isOpen()) {
            return;
        }
        measure();
        List<Sample> line = sample();
        List<Loan> all = List.copyOf(shard.loans().all());
        List<Debt> debts = group(line.stream().map(Sample::debt).toList());
        debts.addAll(history.debts());
        ShardUsage usage =
                new ShardUsage(
                        shard.number(),
                        peak.add(debts.stream().mapToLong(Debt::bytes).sum(), shard.now()),
                        line.stream()
                                .mapToLong(
                                        each ->
                                                each.loan()
                                                        .density
                                                        .stored(each.loan().shareBytes()))
                                .sum(),
                        history.reservedBytes(),
                        debts,
                        wholeSizes(all));
        ShardBudget limits = budget.update(usage);
        reported = true;
        show(line, limits);
        trim(all, line, limits);
        history.cutBack(limits);
        if (usage.peakBytes() + usage.reservedBytes() == 0 && usage.queues().isEmpty()) {
            forget();
        }
        tick();
    }

    /** Measures the loans. Only some queues are read from disk in each round. */
    private void measure() {
        int index = 0;
        List<Loan> inTurn = new ArrayList<>();
        for (Loan loan : shard.loans().all()) {
            boolean mayRead = index >= nextRead && index < nextRead + READS_PER_ROUND;
            index++;
            if (mayRead) {
                inTurn.add(loan);
            }
            Client client = shard.clients().get(loan.clientId);
            DurableSession session = client == null ? null : client.session;
            if (session == null) {
                if (mayRead) {
                    measureEvicted(loan);
                }
            } else if (session.row().session() != loan.session) {
                loan.cancel();
            } else if (mayRead || session.outbox().isLoaded()) {
                loan.observe(session.outbox());
                loan.setProtected(
                        shard.loans().isProtected(session.row(), session.outbox().limits()));
            }
        }
        nextRead = nextRead + READS_PER_ROUND < index ? nextRead + READS_PER_ROUND : 0;
        shard.loans().settle();
        if (!inTurn.isEmpty()) {
            measureDensities(inTurn);
        }
    }

    /** Measures each queue's disk use: its own rows, and a part of the shared blocks. */
    private void measureDensities(List<Loan> loans) {
        for (Loan loan : loans) {
            loan.rows =
                    shard.store()
                            .footprint(
                                    Spaces.QUEUES,
                                    Keys.of(loan.session),
                                    Keys.of(loan.session + 1));
        }
        Footprint blocks = footprint(Spaces.MESSAGES);
        long shared = shard.loans().all().stream().mapToLong(Loan::sharedBytesMax).sum();
        for (Loan loan : loans) {
            Footprint part = blocks.times((double) loan.sharedBytesMax() / Math.max(1, shared));
            loan.density.update(
                    part.plus(Objects.requireNonNull(loan.rows)), loan.totalBytes(), shard.now());
        }
    }

    private void measureEvicted(Loan loan) {
        EvictedRow row = evicted.store().get(loan.clientId);
        if (row == null || row.session().session() != loan.session) {
            loan.cancel();
        } else {
            QueueLimits limits =
                    shard.settings().queue(loan.clientId).of(row.session().principal());
            loan.resize(row.messages(), row.bytes(), limits);
            loan.setProtected(shard.loans().isProtected(row.session(), limits));
        }
    }

    /** Samples the queues that borrow, largest first and protected queues last. */
    private List<Sample> sample() {
        long millis = Math.max(0, shard.now() - sampledMillis);
        return shard.loans().all().stream()
                .filter(loan -> loan.bytes() > 0)
                .sorted(
                        Comparator.comparing(Loan::isProtected)
                                .thenComparingLong(loan -> -loan.storedBytes()))
                .map(loan -> new Sample(loan, loan.sample(millis)))
                .toList();
    }

    private long retainedBytes() {
        return shard.ownRetained().totals().bytes();
    }

    /**
     * Retained messages count as a protected queue, so that abandoned queues make room for them.
     */
    private List<Debt> wholeSizes(List<Loan> loans) {
        List<Debt> sizes =
                group(
                        loans.stream()
                                .map(Loan::whole)
                                .sorted(
                                        Comparator.comparing(Debt::kind)
                                                .thenComparingLong(debt -> -debt.bytes()))
                                .toList());
        long retained = retainedBytes();
        if (retained > RETAINED_BYTES_MIN) {
            retainedDensity.update(footprint(RetainedMessages.SPACE), retained, shard.now());
            sizes.add(
                    new Debt(
                            Debt.Kind.PROTECTED_QUEUE,
                            0,
                            1,
                            retainedDensity.stored(retained - RETAINED_BYTES_MIN),
                            0));
        }
        return sizes;
    }

    private Footprint footprint(Space space) {
        return shard.store()
                .footprint(space, Keys.shard(shard.number()), Keys.shard(shard.number() + 1));
    }

    private static List<Debt> group(List<Debt> line) {
        List<Debt> debts = new ArrayList<>();
        for (Debt next : line) {
            boolean joins =
                    debts.size() > FIRST_IN_LINE
                            && isAlike(debts.getLast().onDisk(), next.onDisk());
            debts.add(joins ? debts.removeLast().plus(next) : next);
        }
        return debts;
    }

    private static boolean isAlike(Debt group, Debt next) {
        return group.kind() == next.kind()
                && group.averageBytes() - next.bytes() <= group.averageBytes() / 16;
    }

    /** Publishes the outlook of the largest abandoned and the largest protected borrowers. */
    private void show(List<Sample> line, ShardBudget limits) {
        Outlook ofProtected = limits.ofProtectedQueues();
        shard.loans().setProtectedFill(ofProtected.fill());
        Map<String, DiskBudget.Borrower> shown = new HashMap<>();
        for (List<Sample> kind :
                line.stream()
                        .collect(Collectors.partitioningBy(each -> each.loan().isProtected()))
                        .values()) {
            for (Sample each : kind.subList(0, Math.min(FIRST_IN_LINE, kind.size()))) {
                Outlook outlook =
                        each.loan().isProtected() ? ofProtected : limits.ofQueue(each.debt());
                shown.put(
                        DropRecord.shortened(each.loan().clientId),
                        new DiskBudget.Borrower(each.debt().bytes(), outlook.secondsLeft()));
            }
        }
        showWithinShare(ofProtected, shown);
        budget.show(shard.number(), shown);
    }

    /**
     * Adds the fastest-growing protected queues that borrow nothing yet, since a share can exceed
     * the free space.
     */
    private void showWithinShare(Outlook ofProtected, Map<String, DiskBudget.Borrower> shown) {
        long millis = Math.max(0, shard.now() - sampledMillis);
        Map<Loan, Long> growing = new LinkedHashMap<>();
        for (Loan loan : shard.loans().all()) {
            long growth = loan.sampleShareGrowth(millis);
            if (loan.isProtected() && loan.bytes() == 0 && growth > 0) {
                growing.put(loan, growth);
            }
        }
        growing.entrySet().stream()
                .sorted(Map.Entry.<Loan, Long>comparingByValue().reversed())
                .limit(FIRST_IN_LINE)
                .forEach(
                        each ->
                                shown.put(
                                        DropRecord.shortened(each.getKey().clientId),
                                        new DiskBudget.Borrower(
                                                0, ofProtected.secondsLeft(each.getValue()))));
    }

    private void trim(List<Loan> all, List<Sample> line, ShardBudget limits) {
        boolean borrowed = !line.isEmpty() && !line.getFirst().loan().isProtected();
        cutBack.start(
                all,
                borrowed ? limits.ofQueue(line.getFirst().debt()).limitBytes() : Long.MAX_VALUE,
                limits.abandonedLimit());
    }
}
