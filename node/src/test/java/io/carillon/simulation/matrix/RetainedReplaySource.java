package io.carillon.simulation.matrix;

/** Retained messages for a new subscription. */
final class RetainedReplaySource implements Source {
    private final Fixture fixture;
    private Runnable subscribe = () -> {};

    RetainedReplaySource(Fixture fixture) {
        this.fixture = fixture;
    }

    @Override
    public void prepare(Destination destination) {
        fixture.store("data/", 0, MESSAGES, true);
        subscribe = destination::subscribe;
    }

    @Override
    public Outgoing emit(int number) {
        if (number == 0) {
            subscribe.run();
            fixture.subscribeBystanders();
        }
        return Outgoing.owed();
    }
}
