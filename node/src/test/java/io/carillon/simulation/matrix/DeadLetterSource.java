package io.carillon.simulation.matrix;

import io.carillon.shard.Shards;

/** An operator who keeps replaying two dead letters. A small queue has capacity for only one. */
final class DeadLetterSource implements Source {
    private static final int LETTERS = 2;
    private static final long RETRY_MILLIS = 500;

    private final Fixture fixture;
    private long replayAtMillis = Long.MAX_VALUE;

    DeadLetterSource(Fixture fixture) {
        this.fixture = fixture;
    }

    @Override
    public int count() {
        return LETTERS + CellSettings.CAPACITY - 1;
    }

    @Override
    public void prepare(Destination destination) {
        destination.subscribe();
        fixture.subscribeBystanders();
        fixture.store("data/", 0, LETTERS, false);
        destination.reject(LETTERS);
        fixture.store("data/", LETTERS, count(), false);
        fixture.everyStep(
                () -> {
                    if (fixture.now() >= replayAtMillis
                            && fixture.leader(fixture.shard) instanceof Shards leader) {
                        replayAtMillis = fixture.now() + RETRY_MILLIS;
                        var _ = destination.replayDeadLetters(leader);
                    }
                });
    }

    @Override
    public Outgoing emit(int number) {
        replayAtMillis = fixture.now();
        return Outgoing.owed();
    }
}
