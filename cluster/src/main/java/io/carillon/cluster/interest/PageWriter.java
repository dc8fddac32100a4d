package io.carillon.cluster.interest;

import io.carillon.cluster.interest.MessageCodec.SharedPage;
import io.carillon.cluster.interest.SharedPages.Page;
import io.carillon.cluster.interest.SharedPages.PageKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes to the shared map what has changed, after the fact: one write at a time, of bounded size,
 * a page once for all changes since it was written last. What waits is a bit per page. On the loop.
 */
final class PageWriter {
    private final InterestContext here;
    private final LocalSources localSources;

    /** Whose turn it is: none is kept waiting by another that changes all the time. */
    private final ArrayDeque<Announcer> round = new ArrayDeque<>();

    /** Owners that this node speaks for no longer, and whose pages are to go. */
    private final LinkedHashSet<InterestSource> left = new LinkedHashSet<>();

    /** The pages of each owner that may be in the map: others need not be removed. */
    private final Map<InterestSource, BitSet> present = new HashMap<>();

    private boolean writing;

    /** The first write empties what a former start has left in the map. */
    private boolean emptied;

    PageWriter(InterestContext here, LocalSources localSources) {
        this.here = here;
        this.localSources = localSources;
    }

    /** This node does not speak for the owner any more. */
    void leave(InterestSource source) {
        left.add(source);
    }

    void tick() {
        if (writing) {
            return;
        }
        List<Page> pages = new ArrayList<>();
        long bytes = 0;
        while (bytes < here.settings().pageBytesPerTick() && !left.isEmpty()) {
            InterestSource source = left.removeFirst();
            if (localSources.of(source) == null) {
                BitSet its = presentOf(source);
                its.stream().forEach(i -> pages.add(new Page(new PageKey(source, i), null)));
                bytes += (long) PageKey.BYTES * its.cardinality();
            }
        }
        @Nullable Announcer next;
        while (bytes < here.settings().pageBytesPerTick() && (next = nextAnnouncer()) != null) {
            bytes += take(next, pages, here.settings().pageBytesPerTick() - bytes);
        }
        if (!pages.isEmpty() || !emptied) {
            write(pages);
        }
    }

    private @Nullable Announcer nextAnnouncer() {
        if (round.isEmpty()) {
            round.addAll(localSources.all());
        }
        while (!round.isEmpty()) {
            Announcer next = round.peek();
            if (next.speaks() && !next.unwrittenPages().isEmpty() && isShared(next)) {
                return next;
            }
            round.remove();
        }
        return null;
    }

    /** A source that has shrunk is kept up to date while it has pages in the map. */
    private boolean isShared(Announcer announcer) {
        return announcer.table().size() >= here.settings().sharedStringsMin()
                || !presentOf(announcer.source()).isEmpty();
    }

    private BitSet presentOf(InterestSource source) {
        return present.computeIfAbsent(source, each -> new BitSet(SharedPages.PAGES));
    }

    private long take(Announcer announcer, List<Page> pages, long bytesMax) {
        BitSet its = presentOf(announcer.source());
        long bytes = 0;
        int number;
        while (bytes < bytesMax && (number = announcer.unwrittenPages().nextSetBit(0)) >= 0) {
            announcer.unwrittenPages().clear(number);
            List<Change.Add> wants = announcer.table().wants(Pages.rangeOf(number));
            PageKey key = new PageKey(announcer.source(), number);
            if (!wants.isEmpty()) {
                byte[] content =
                        MessageCodec.encode(new SharedPage(announcer.sourceEpoch(), wants));
                its.set(number);
                pages.add(new Page(key, content));
                bytes += PageKey.BYTES + content.length;
            } else if (its.get(number)) {
                pages.add(new Page(key, null));
                bytes += PageKey.BYTES;
            }
        }
        return bytes;
    }

    private void write(List<Page> pages) {
        writing = true;
        here.pages()
                .write(pages)
                .whenComplete((_, failure) -> here.loop().execute(() -> written(pages, failure)));
    }

    private void removed(Page page) {
        presentOf(page.key().source()).clear(page.key().number());
    }

    private void written(List<Page> pages, @Nullable Throwable failure) {
        writing = false;
        if (failure == null) {
            emptied = true;
            pages.stream().filter(each -> each.content() == null).forEach(this::removed);
            return;
        }
        here.counters().sharedMapFailures++;
        for (Page each : pages) {
            Announcer announcer = localSources.of(each.key().source());
            if (announcer == null) {
                left.add(each.key().source());
            } else {
                announcer.unwrittenPages().set(each.key().number());
            }
        }
    }
}
