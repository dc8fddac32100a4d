package io.carillon.check.endurance;

/** A sampled quantity, with the increase that counts as noise. */
enum Gauge {
    HEAP("live heap, MiB", 2, 0),
    RESIDENT("resident memory, MiB", 16, 0),
    THREADS("threads", 2, 0),
    FILES("file descriptors", 20, 0),
    DISK("disk, MiB", 32, 0),
    SERIES("metric series", 10, 0),
    LOG("log, KiB per minute", 1, 0.25),
    CPU("CPU per message, microseconds", 0, 0.15),
    LATENCY("p99 of PUBACKs, ms", 5, 0.5),
    IDLE("idle CPU, %", 100, 0);

    final String title;
    private final double absolute;
    private final double relative;

    Gauge(String title, double absolute, double relative) {
        this.title = title;
        this.absolute = absolute;
        this.relative = relative;
    }

    double noise(double level) {
        return Math.max(absolute, relative * level);
    }
}
