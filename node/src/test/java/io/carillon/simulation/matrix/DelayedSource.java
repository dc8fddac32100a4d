package io.carillon.simulation.matrix;

/** Delayed messages that were accepted before the condition, and become due during it. */
record DelayedSource(Fixture fixture) implements Source {
    @Override
    public void prepare(Destination destination) {
        destination.subscribe();
        fixture.subscribeBystanders();
        fixture.store("$delayed/2/data/", 0, MESSAGES, fixture.cell.retains());
    }

    @Override
    public Outgoing emit(int number) {
        if (number == 0) {
            fixture.runUntil(
                    3_000,
                    () -> fixture.gauge(metrics -> metrics.delayedMessages.get()) < MESSAGES);
        }
        return Outgoing.owed();
    }
}
