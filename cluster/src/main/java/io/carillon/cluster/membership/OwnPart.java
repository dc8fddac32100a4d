package io.carillon.cluster.membership;

import java.util.Iterator;
import java.util.Map;

/**
 * This node's authoritative entries, of which a {@link SharedMap} holds a copy. On the map's loop.
 */
public interface OwnPart {

    /**
     * All entries, which are read in batches and may change in between. The iterator must return
     * each entry that exists throughout, with its current value. It may return or skip those that
     * are added or removed meanwhile, because the map is notified of them separately.
     */
    Iterator<Map.Entry<String, byte[]>> entries();

    boolean has(String key);
}
