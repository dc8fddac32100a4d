package io.carillon.simulation;

import io.carillon.auth.Access;
import io.carillon.session.QueueLimits;
import io.carillon.shard.api.PublishRights;
import io.carillon.shard.api.ShardSettings;

/**
 * The limits and permissions of simulated nodes.
 *
 * @param cleanQueue the limits of each clean session
 * @param cleanQueuesBytesMax the memory for the queues of all clean sessions
 */
public record NodeSetup(
        ShardSettings shards,
        QueueLimits cleanQueue,
        long cleanQueuesBytesMax,
        Access access,
        PublishRights rights) {}
