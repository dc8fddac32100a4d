package io.carillon.admin.token;

import io.carillon.metadata.MetadataRow;
import io.carillon.metadata.MetadataStore;
import io.carillon.metadata.MetadataTable;
import io.carillon.metadata.MetadataWrite;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The digests of revoked tokens, so that applying a file that still lists one cannot revive it. */
record RevokedSecrets(MetadataStore store) {
    /** Keyed by digest. Only the presence of a row matters. */
    private static final MetadataTable TABLE = MetadataTable.global("revoked-token-secrets");

    /** Beyond it the oldest is forgotten, so that a full table cannot prevent a revocation. */
    private static final int ROWS_MAX = 10_000;

    boolean contains(String sha256) {
        return store.local(TABLE).containsKey(sha256);
    }

    /** The writes that add a digest. */
    List<MetadataWrite> adding(String sha256) {
        List<MetadataWrite> writes = new ArrayList<>();
        Map<String, MetadataRow> rows = store.local(TABLE);
        if (sha256.isEmpty() || rows.containsKey(sha256)) {
            return writes;
        }
        writes.add(MetadataWrite.put(TABLE, sha256, new byte[] {StoredTokens.FORMAT}));
        if (rows.size() >= ROWS_MAX) {
            rows.values().stream()
                    .min(Comparator.comparingLong(MetadataRow::revision))
                    .ifPresent(oldest -> writes.add(MetadataWrite.delete(TABLE, oldest.key())));
        }
        return writes;
    }
}
