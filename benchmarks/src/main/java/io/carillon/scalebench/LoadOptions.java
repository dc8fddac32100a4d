package io.carillon.scalebench;

import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The total load, which is the same on any number of nodes. */
final class LoadOptions {
    @Option(
            names = "--rate",
            paramLabel = "N",
            description =
                    "messages per second in all; a rate beyond the capacity measures throughput")
    int rate = 450;

    @Option(
            names = "--connect-rate",
            paramLabel = "N",
            description = "connections per second for reconnects and churn")
    int connectRate = 40;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "measured time of each workload, after half as long a warm-up")
    int seconds = 10;

    @Option(names = "--generators", paramLabel = "N", description = "threads that generate load")
    int generators = 1;

    @Option(names = "--clients", paramLabel = "N", description = "devices of each generator")
    int clients = 180;

    @Option(
            names = "--partitions",
            paramLabel = "N",
            description = "of the work queue, the sink and the stream")
    int partitions = 16;

    @Option(
            names = "--user",
            paramLabel = "NAME",
            description = "an MQTT user with access to scale/# and to the stream")
    @Nullable String user;

    @Option(names = "--password", paramLabel = "TEXT", description = "its password")
    @Nullable String password;

    @Option(
            names = "--sink-host",
            paramLabel = "HOST",
            description = "this machine's address, at which the nodes reach the sink's target")
    String sinkHost = "127.0.0.1";

    boolean isValid() {
        return IntStream.of(rate, connectRate, seconds, generators, clients, partitions)
                .allMatch(value -> value > 0);
    }
}
