package io.carillon.testing.cluster;

import io.carillon.testing.FreePorts;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Gives each node its own address in 127.0.0.0/8, where all ports are free. Hazelcast only binds
 * addresses that an interface lists, so cluster members share 127.0.0.1.
 */
public final class Loopback {
    private static final AtomicInteger NEXT = new AtomicInteger();

    private Loopback() {}

    /** Derived from the process id, so that concurrent runs don't collide. */
    public static Host host() {
        long pid = ProcessHandle.current().pid();
        int number = NEXT.getAndIncrement();
        // 127.0.x.x is left to other programs.
        long second = 1 + ((pid >> 8) + 97L * (number / 254)) % 254;
        String address = "127.%d.%d.%d".formatted(second, pid & 255, 1 + number % 254);
        return new Host(address, "127.0.0.1:" + FreePorts.next(), List.of());
    }

    public static List<Host> hosts(int count) {
        return Stream.generate(Loopback::host).limit(count).toList();
    }
}
