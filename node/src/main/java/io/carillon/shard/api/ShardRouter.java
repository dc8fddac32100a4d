package io.carillon.shard.api;

import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;

/**
 * Routes what a shard publishes by itself: wills, and messages of its clients that are numbered
 * first.
 */
public interface ShardRouter {
    /**
     * Routes a publication to all that match. Any thread.
     *
     * @param receipt always told, perhaps before the call returns
     */
    void publish(Publication publication, Receipt receipt);

    /**
     * Chooses who gets a message to the topic of the shared subscriptions there are. Any thread.
     */
    SharedSelection choose(Topic topic);

    /**
     * Routes a publication to all that match, and of shared subscriptions to those chosen. Any
     * thread.
     *
     * @param receipt always told, perhaps before the call returns
     */
    void publish(Publication publication, SharedSelection selection, Receipt receipt);

    /**
     * Routes a numbered publication again that a full sink refused. Shards recognize the number,
     * and queue it only for sinks that lack it. It is neither retained again nor given to shared
     * subscriptions. Any thread.
     *
     * @param receipt always told, perhaps before the call returns
     */
    void retry(Publication publication, Receipt receipt);

    /** Chooses another member of a shared subscription, by what is known now. Any thread. */
    SharedSelection choose(TopicFilter sharedFilter);

    /**
     * Gives a message to those chosen, and to nobody else. Any thread.
     *
     * @param receipt always told, perhaps before the call returns
     */
    void give(Publication publication, SharedSelection selection, Receipt receipt);

    /**
     * Gives a message that a leaving member of a shared subscription did not acknowledge to another
     * member, or drops it where there is none. Any thread.
     *
     * @param leavingClientId the client that does not get it again
     */
    void redispatch(
            Publication publication,
            TopicFilter sharedFilter,
            String leavingClientId,
            Receipt receipt);
}
