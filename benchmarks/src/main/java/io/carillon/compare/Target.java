package io.carillon.compare;

import io.carillon.bench.report.CompilerUsage;
import io.carillon.testing.HarnessException;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A running broker that a load connects to.
 *
 * @param others its other nodes
 */
record Target(
        String name,
        String host,
        int port,
        OptionalInt tlsPort,
        OptionalLong pid,
        List<Target> others) {

    Target(String name, String host, int port, OptionalInt tlsPort, OptionalLong pid) {
        this(name, host, port, tlsPort, pid, List.of());
    }

    static Target of(List<RunningBroker> nodes) {
        Target first = of(nodes.getFirst());
        return new Target(
                first.name,
                first.host,
                first.port,
                first.tlsPort,
                first.pid,
                nodes.stream().skip(1).map(Target::of).toList());
    }

    private static Target of(RunningBroker running) {
        Broker broker = running.broker();
        return new Target(
                broker.name(),
                "127.0.0.1",
                broker.port(),
                broker.tlsPort(),
                OptionalLong.of(running.pid()));
    }

    static Target of(ExternalBroker given) {
        return new Target(
                given.name(), given.host(), given.port(), OptionalInt.empty(), given.pid());
    }

    /** The addresses of all nodes; the first uses that port. */
    String addresses(int atPort) {
        return Stream.concat(
                        Stream.of(host + ":" + atPort),
                        others.stream().map(each -> each.addresses(each.port)))
                .collect(Collectors.joining(","));
    }

    /** Whether it runs on a JVM, which has to warm up. */
    boolean hasCompiler() {
        try {
            return CompilerUsage.cpuMicros(pids()) > 0;
        } catch (IOException e) {
            throw new HarnessException("the broker has ended", e);
        }
    }

    List<Long> pids() {
        return Stream.concat(Stream.of(this), others.stream())
                .flatMap(each -> each.pid.stream().boxed())
                .toList();
    }
}
