package io.carillon.shard.queue;

import io.carillon.session.PublishOutcome;
import io.carillon.session.PublishOutcome.Reason;
import io.carillon.shard.api.Publication;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Tells which messages that are not acknowledged come too late: by way of a former connection of
 * their publisher, behind what came by a newer one. They are dropped, since they would be out of
 * order. It remembers the publishers that were heard of last. On one loop.
 */
public final class StalePublishFilter {
    public static final PublishOutcome SUPERSEDED =
            Reason.UNAVAILABLE.because("the publisher has reconnected since it sent this message");

    private static final int PUBLISHERS_MAX = 4_096;

    /** The newest attachment of each publisher. */
    private final Map<String, Long> newest = new LinkedHashMap<>(0, 0.75f, true);

    // The youngest entry of that map: a publisher's messages come in runs.
    private String lastPublisher = "";
    private long lastNewest;

    /**
     * True if it comes by way of a former connection; else the connection is the newest known. What
     * an exactly-once publisher has numbered never does: it is known by that, whatever its way.
     */
    public boolean isStale(Publication publication) {
        String publisher = publication.publisherId();
        long attachment = publication.attachment();
        if (publisher == null || attachment == 0 || publication.sequence() != null) {
            return false;
        }
        if (attachment != lastNewest || !publisher.equals(lastPublisher)) {
            lastPublisher = publisher;
            lastNewest = newest.merge(publisher, attachment, Math::max);
            if (newest.size() > PUBLISHERS_MAX) {
                newest.remove(newest.keySet().iterator().next());
            }
        }
        return lastNewest > attachment;
    }
}
