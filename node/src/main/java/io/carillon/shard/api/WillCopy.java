package io.carillon.shard.api;

import io.carillon.record.SelectedMember;
import java.util.List;

/**
 * A will that a receiver has not acknowledged when its client reconnects. The new connection's node
 * publishes it too, ahead of that connection's messages. Receivers keep the copy that arrives
 * first.
 *
 * @param picks the shared members and partitions that were chosen for it
 * @param retry whether clean sessions already have it
 */
public record WillCopy(Publication publication, List<SelectedMember> picks, boolean retry) {
    public void publish(ShardRouter router) {
        if (retry) {
            router.retry(publication, SharedSelection.again(picks), _ -> {});
        } else {
            router.publish(publication, SharedSelection.again(picks), _ -> {});
        }
    }
}
