package io.carillon.admin.user;

import io.carillon.api.Refused;
import io.carillon.api.server.MergedPage;
import io.carillon.metadata.MetadataRow;
import io.carillon.metadata.MetadataStore;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.function.Predicate;

/** Pages through this node's copy of a global table. */
final class LocalPage {
    private LocalPage() {}

    static MetadataStore.Page of(
            NavigableMap<String, MetadataRow> table,
            String after,
            int pageSize,
            Predicate<MetadataRow> filter)
            throws Refused {
        int size = MergedPage.size(pageSize);
        List<MetadataRow> rows = new ArrayList<>();
        long bytes = 0;
        for (MetadataRow row : table.tailMap(after, false).values()) {
            if (!filter.test(row)) {
                continue;
            }
            if (rows.size() == size || bytes > MergedPage.BYTES_MAX) {
                return new MetadataStore.Page(rows, rows.getLast().key());
            }
            rows.add(row);
            bytes += row.value().length;
        }
        return new MetadataStore.Page(rows, "");
    }
}
