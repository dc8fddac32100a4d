package io.carillon.cluster.ownership;

/**
 * The pace at which leaderships are balanced.
 *
 * @param settleMillis how long leaderships must have been uneven before the first one moves
 * @param pauseMillis between two transfers, so that other nodes learn of each one
 * @param restMillis how long a shard stays with its leader after a transfer, successful or not
 */
public record LeaderBalanceSettings(long settleMillis, long pauseMillis, long restMillis) {
    public static final LeaderBalanceSettings DEFAULT =
            new LeaderBalanceSettings(5_000, 1_000, 30_000);

    public LeaderBalanceSettings {
        if (settleMillis < 0 || pauseMillis < 0 || restMillis < 0) {
            throw new IllegalArgumentException("leader balancing intervals cannot be negative");
        }
    }

    /** Beyond 16 shards each is a smaller part of the load, so the pause shrinks. */
    public static LeaderBalanceSettings forShards(int shards) {
        long pause = Math.clamp(DEFAULT.pauseMillis * 16 / shards, 250, DEFAULT.pauseMillis);
        return new LeaderBalanceSettings(DEFAULT.settleMillis, pause, DEFAULT.restMillis);
    }
}
