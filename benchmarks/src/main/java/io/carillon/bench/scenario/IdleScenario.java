package io.carillon.bench.scenario;

import io.carillon.bench.client.IdleClient;
import io.carillon.bench.client.LoadException;
import io.carillon.bench.report.CounterSnapshot;
import io.carillon.bench.report.ProcessUsage;
import io.carillon.bench.report.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.LongAdder;

/** Holds idle connections open and measures the broker's memory for each. */
public final class IdleScenario implements Scenario {

    private static final int ANSWERS_SECONDS = 30;
    private static final int LOOK_EVERY_MILLIS = 20;

    @Override
    public Report run(Run run) throws LoadException, IOException {
        Settings settings = run.settings();
        List<IdleClient> idleClients = new ArrayList<>();
        for (int i = 0; i < settings.connections(); i++) {
            idleClients.add(new IdleClient(run.loops().loop(i), run.transientClient("i", i)));
        }
        Measurement before = Measurement.now(run);
        run.connect(idleClients);
        Measurement opened = Measurement.now(run);
        print("open", idleClients.size(), opened);
        keepOpen(run, idleClients.size(), opened);
        Measurement after = Measurement.now(run);
        long answered = pingAll(run, idleClients);

        Report report =
                new Report()
                        .add("connections", "connections", idleClients.size())
                        .add(
                                "connectionsPerSecond",
                                "opened per second",
                                opened.since(before).perSecond(idleClients.size()))
                        .add("closed", "closed by the broker", after.snapshot().closed())
                        .add("answered", "answered a ping at the end", answered);
        if (answered < idleClients.size()) {
            report.fault(idleClients.size() - answered + " connections are lost");
        }
        if (!settings.brokerPids().isEmpty()) {
            reportBroker(report, before, opened, after, idleClients.size());
        }
        run.disconnect(idleClients);
        run.loops().firstFault().ifPresent(report::fault);
        return report;
    }

    /** Counts the connections that are still alive, which only a ping can tell. */
    private static long pingAll(Run run, List<IdleClient> idleClients) {
        run.onEach(idleClients, IdleClient::ping);
        long answered = answered(run, idleClients);
        for (int waited = 0;
                answered < idleClients.size() && waited < ANSWERS_SECONDS * 1_000;
                waited += LOOK_EVERY_MILLIS) {
            if (run.interruption().await(LOOK_EVERY_MILLIS)) {
                break;
            }
            answered = answered(run, idleClients);
        }
        return answered;
    }

    private static long answered(Run run, List<IdleClient> idleClients) {
        LongAdder answered = new LongAdder();
        run.onEach(idleClients, idleClient -> answered.add(idleClient.answered() ? 1 : 0));
        return answered.sum();
    }

    private static void keepOpen(Run run, int connections, Measurement opened) throws IOException {
        Measurement last = opened;
        for (int i = 0; i < run.settings().seconds(); i++) {
            if (run.interruption().await(1_000)) {
                return;
            }
            Measurement now = Measurement.now(run);
            run.samples().add(now.sample("hold", run.samples().second(now.nanos()), last));
            last = now;
            CounterSnapshot snapshot = now.snapshot();
            print("hold", connections - snapshot.closed(), now);
        }
    }

    private static void print(String phase, long connections, Measurement now) {
        ProcessUsage broker = now.broker();
        System.err.println(
                String.format(
                        Locale.ROOT,
                        "%-8s %,d connections  broker %,d MiB",
                        phase,
                        connections,
                        broker.residentBytes() >> 20));
    }

    private static void reportBroker(
            Report report,
            Measurement before,
            Measurement opened,
            Measurement after,
            int connections) {
        long grown = after.broker().residentBytes() - before.broker().residentBytes();
        report.add(
                        "brokerResidentBytesBefore",
                        "broker memory before, bytes",
                        before.broker().residentBytes())
                .add(
                        "brokerResidentBytesAfter",
                        "broker memory after, bytes",
                        after.broker().residentBytes())
                .add(
                        "brokerBytesPerConnection",
                        "broker memory per connection, bytes",
                        grown / (double) connections)
                .add(
                        "brokerCpuMicrosPerConnect",
                        "broker CPU to open one, µs",
                        opened.since(before).brokerMicrosPer(connections))
                .add(
                        "brokerIdleCores",
                        "broker CPU while idle, cores busy",
                        after.since(opened).brokerCores());
    }
}
