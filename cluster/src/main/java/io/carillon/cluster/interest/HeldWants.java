package io.carillon.cluster.interest;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The strings of another source as the listener knows them: each change goes to both. The listener
 * lags only during {@link #adopt}. On the loop.
 */
final class HeldWants {
    private static final int CHANGES_PER_CALL_MAX = 1_024;

    private final InterestContext here;
    private final InterestSource source;
    private WantTable table = new WantTable();

    HeldWants(InterestContext here, InterestSource source) {
        this.here = here;
        this.source = source;
    }

    /** Strings will come in the order of their hashes, up to so many in all. */
    void reserve(long strings) {
        table.reserve(strings);
    }

    void trim() {
        table.trim();
    }

    /** To be read only. */
    WantTable table() {
        return table;
    }

    /** Applies what is news, in calls of bounded size. */
    void apply(List<? extends Change> changes) {
        for (int from = 0; from < changes.size(); from += CHANGES_PER_CALL_MAX) {
            applyOnce(changes.subList(from, Math.min(changes.size(), from + CHANGES_PER_CALL_MAX)));
        }
    }

    /** Makes the range hold just these. */
    void replace(Range range, List<Change.Add> wants) {
        Set<String> wanted = HashSet.newHashSet(wants.size());
        wants.forEach(each -> wanted.add(each.string()));
        List<Change> changes = new ArrayList<>(wants);
        for (Change.Add each : table.wants(range)) {
            if (!wanted.contains(each.string())) {
                changes.add(new Change.Remove(each.string()));
            }
        }
        apply(changes);
    }

    /**
     * Takes ownership of the table at once, so that digests and changes go by it, and updates the
     * listener in slices.
     */
    void adopt(WantTable strings, Runnable whenListenerUpdated) {
        WantTable former = table;
        table = strings;
        here.scans()
                .add(
                        strings.size() + former.size(),
                        range -> {
                            List<Change> changes = new ArrayList<>(table.wants(range));
                            missing(former, range)
                                    .forEach(each -> changes.add(new Change.Remove(each.string())));
                            notifyListener(changes);
                            return true;
                        },
                        whenListenerUpdated);
    }

    /** The strings that the other table has in the range and this one lacks. */
    List<Change.Add> missing(WantTable other, Range range) {
        List<Change.Add> missing = other.wants(range);
        missing.removeIf(each -> table.contains(here.hash().of(each.string()), each.string()));
        return missing;
    }

    private void applyOnce(List<? extends Change> changes) {
        List<Change> news = new ArrayList<>(changes.size());
        for (Change each : changes) {
            long hash = here.hash().of(each.string());
            boolean isNew =
                    switch (each) {
                        case Change.Add add -> table.put(hash, add.string(), add.attributes());
                        case Change.Remove remove -> table.remove(hash, remove.string());
                    };
            if (isNew) {
                news.add(each);
            }
        }
        notifyListener(news);
    }

    private void notifyListener(List<Change> news) {
        if (!news.isEmpty()) {
            here.counters().changesApplied += news.size();
            here.listener().changed(source, news);
        }
    }
}
