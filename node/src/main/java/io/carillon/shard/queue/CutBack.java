package io.carillon.shard.queue;

import io.carillon.loop.NamedTask;
import io.carillon.record.QueueGap;
import io.carillon.record.Queued;
import io.carillon.session.Outbox;
import io.carillon.session.QueueExit;
import io.carillon.session.QueueSize;
import io.carillon.session.WithheldMessages;
import io.carillon.shard.evict.EvictedSessions;
import io.carillon.shard.state.Client;
import io.carillon.shard.state.ClientEffects;
import io.carillon.shard.state.DurableSubscriber;
import io.carillon.shard.state.Loan;
import io.carillon.shard.state.ShardContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Trims the abandoned queues that exceed the disk budget. In slices, it drops unreadable messages,
 * and then the oldest unsent ones. It goes below the guaranteed share only when free space runs
 * out.
 */
final class CutBack implements NamedTask {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.shard");

    private static final int SLICE_PAGES = 8;
    private static final int PAGE_ENTRIES = 1_024;
    private static final long PAGE_BYTES = 512 << 10;
    private static final long RETRY_MILLIS = 10;
    private static final long LOG_MILLIS = 60_000;

    private final ShardContext shard;
    private final EvictedSessions evicted;
    private final SendScheduler scheduler;
    private final Deque<Cut> cuts = new ArrayDeque<>();
    private boolean scheduled;
    private long loggedMillis;

    /** The counted bytes that a queue may keep beyond its share, and in total. */
    private record Cut(Loan loan, long borrowedBytes, long totalBytes) {
        boolean exceedsBudget() {
            return loan.bytes() > borrowedBytes && loan.isReducible();
        }

        boolean exceedsTotal() {
            return loan.totalBytes() > Math.max(totalBytes, Loan.SMALL_BYTES);
        }

        boolean isPending() {
            return exceedsBudget() || exceedsTotal();
        }
    }

    CutBack(ShardContext shard, EvictedSessions evicted, SendScheduler scheduler) {
        this.shard = shard;
        this.evicted = evicted;
        this.scheduler = scheduler;
    }

    /** Starts to trim these queues to sizes on disk, and replaces any pending trimming. */
    void start(List<Loan> loans, long borrowedBytes, long totalBytes) {
        cuts.clear();
        for (Loan loan : loans) {
            if (!loan.isProtected()
                    && (loan.storedBytes() > borrowedBytes
                            || loan.storedTotalBytes() > totalBytes)) {
                Cut cut =
                        new Cut(
                                loan,
                                loan.density.counted(borrowedBytes),
                                loan.density.counted(totalBytes));
                if (cut.isPending()) {
                    cuts.add(cut);
                }
            }
        }
        schedule(0);
    }

    private void schedule(long millis) {
        if (!scheduled && !cuts.isEmpty()) {
            scheduled = true;
            shard.schedule(millis, this);
        }
    }

    @Override
    public void run() {
        scheduled = false;
        if (!shard.journal().takesMore()) {
            schedule(RETRY_MILLIS);
            return;
        }
        for (int page = 0; page < SLICE_PAGES && !cuts.isEmpty(); page++) {
            Cut cut = cuts.remove();
            Client client = shard.clients().get(cut.loan().clientId);
            if (client == null) {
                evicted.shrinkQueue(cut.loan().clientId, queue -> advance(cut, queue));
            } else if (client.session != null) {
                advance(cut, client.requireSubscriber());
                shard.journal().flush(); // the next page reads the gap
                scheduler.wake(client);
            }
        }
        schedule(0);
    }

    /** Drops one page, and keeps the cut pending if that has removed something. */
    private void advance(Cut cut, DurableSubscriber queue) {
        Loan loan = cut.loan();
        Outbox outbox = queue.session().outbox();
        if (queue.session().row().session() != loan.session || shard.loans().isLossless(queue)) {
            return;
        }
        loan.observe(outbox);
        QueueGap gap = shard.loans().gap(loan.session);
        long unreadable = dropUnreadable(cut, queue);
        if (unreadable > 0) {
            shard.loans().saveGap(loan.session, gap.plus(unreadable, shard.now()));
            cuts.addFirst(cut);
            return;
        }
        ClientEffects effects = new ClientEffects(shard, queue.client());
        int dropped = 0;
        for (Queued entry : oldest(loan.session, outbox)) {
            if (!cut.isPending()) {
                break;
            }
            if (!cut.exceedsTotal() && !keepsShareWithout(outbox, entry)) {
                loan.markIrreducible();
                break;
            }
            if (!outbox.isWithheld(entry.seq())) {
                outbox.removedBelow(entry.seq() + 1);
            }
            outbox.remove(entry, QueueExit.DISK_BUDGET, effects);
            loan.afterCut(outbox);
            dropped++;
        }
        if (dropped > 0) {
            shard.loans().saveGap(loan.session, gap.plus(dropped, shard.now()));
            shard.metrics().queueFull.add(dropped);
            log(queue);
            if (cut.isPending()) {
                cuts.addFirst(cut);
            }
        }
    }

    /** Drops up to a page of the messages that the client may no longer read; returns how many. */
    private static long dropUnreadable(Cut cut, DurableSubscriber queue) {
        Outbox outbox = queue.session().outbox();
        long before = outbox.messages();
        queue.access().refresh();
        if (queue.access().isRestricted()) {
            queue.access()
                    .unreadable()
                    .dropWhile(
                            () -> {
                                cut.loan().afterCut(outbox);
                                return cut.isPending() && before - outbox.messages() < PAGE_ENTRIES;
                            });
        }
        return before - outbox.messages();
    }

    /** Returns the oldest page that may be dropped: withheld messages first, then unsent ones. */
    private List<Queued> oldest(long session, Outbox outbox) {
        WithheldMessages withheld = shard.queues().withheld(session);
        for (long from = 0; withheld != null; ) {
            List<Queued> page = withheld.read(from, Long.MAX_VALUE, PAGE_ENTRIES, PAGE_BYTES);
            if (page.isEmpty()) {
                break;
            }
            List<Queued> removable =
                    page.stream()
                            .filter(
                                    entry ->
                                            !entry.released()
                                                    && withheld.packetId(entry.seq()) == 0)
                            .toList();
            if (!removable.isEmpty()) {
                return removable;
            }
            from = page.getLast().seq() + 1;
        }
        return shard.queues()
                .readSome(session, outbox.sentSeq(), outbox.endSeq(), PAGE_ENTRIES, PAGE_BYTES);
    }

    private static boolean keepsShareWithout(Outbox outbox, Queued entry) {
        QueueSize size = outbox.size();
        return size.messages() > outbox.limits().messagesMax()
                || size.bytes() - entry.bytes() >= outbox.limits().bytesMax();
    }

    private void log(DurableSubscriber queue) {
        if (Math.abs(shard.now() - loggedMillis) >= LOG_MILLIS) {
            loggedMillis = shard.now();
            LOG.warn(
                    "the disk budget (storage.queueBudget, limited by free space) is used up: dropping the oldest messages of client {},"
                            + " which has acknowledged nothing in the last three days;"
                            + " reconnect it, delete its session or add disk space",
                    queue.clientId());
        }
    }

    @Override
    public String name() {
        return "cut-back of the queues of shard " + shard.number();
    }
}
