package io.carillon.loop;

import java.util.function.BooleanSupplier;

/** Runs a long job on a loop as a series of short tasks. A slice that throws ends the job. */
public final class Slices implements NamedTask {
    private final Loop loop;
    private final String name;
    private final BooleanSupplier slice;

    private Slices(Loop loop, String name, BooleanSupplier slice) {
        this.loop = loop;
        this.name = name;
        this.slice = slice;
    }

    /**
     * Runs the first slice now and each further one as a task of its own. On the loop.
     *
     * @param slice does a bounded amount of work, and returns true if more is left
     */
    public static void run(Loop loop, String name, BooleanSupplier slice) {
        new Slices(loop, name, slice).run();
    }

    @Override
    public void run() {
        if (slice.getAsBoolean()) {
            loop.executeYielding(this);
        }
    }

    @Override
    public String name() {
        return name;
    }
}
