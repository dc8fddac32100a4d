package io.carillon.bench.scenario;

import io.carillon.bench.client.ConnectStorm;
import io.carillon.bench.client.IdleClient;
import io.carillon.bench.client.LoadException;
import io.carillon.bench.report.Latency;
import io.carillon.bench.report.Report;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/**
 * Opens connections as fast as the broker accepts them, from TCP to CONNACK, and closes them with
 * DISCONNECT. This measures the cost of a connection in a reconnect storm.
 */
public final class ConnectScenario implements Scenario {
    private static final int LAST_ANSWERS_SECONDS = 10;
    private static final int LOOKS_PER_SECOND = 50;

    @Override
    public Report run(Run run) throws LoadException, IOException {
        Settings settings = run.settings();
        // A single client connects first, so that wrong settings fail with a clear error.
        List<IdleClient> first =
                List.of(new IdleClient(run.loops().loop(0), run.transientClient("first", 0)));
        run.connect(first);
        run.disconnect(first);

        ConnectStorms storms = new ConnectStorms(run);
        storms.onEach(ConnectStorm::start);
        warmUp(run, storms);
        run.loops().onEach(loop -> loop.latency().clear());
        Handshakes before = Handshakes.now(run, storms);
        runPhase(run, storms, "measure", settings.seconds());
        Handshakes measured = Handshakes.now(run, storms).since(before);
        Latency latency = run.loops().latency();
        storms.onEach(ConnectStorm::stop);
        awaitLastAnswers(run, storms);
        storms.onEach(ConnectStorm::closeKept);

        Report report = new Report();
        measured.report(report, settings);
        Measurement.reportLatency(report, latency);
        reportFailures(run, report, storms.count());
        return report;
    }

    private static void warmUp(Run run, ConnectStorms storms) throws IOException {
        Warmup warmup = new Warmup(run.settings().warmupSeconds(), run.settings().steadySeconds());
        while (!warmup.isOver() && !run.interruption().interrupted()) {
            Handshakes before = Handshakes.now(run, storms);
            runPhase(run, storms, "warm-up", 1);
            Handshakes step = Handshakes.now(run, storms).since(before);
            warmup.second(step.measurement(), step.count().connected());
        }
    }

    private static void runPhase(Run run, ConnectStorms storms, String phase, int seconds)
            throws IOException {
        Handshakes last = Handshakes.now(run, storms);
        for (int i = 0; i < seconds && !run.interruption().await(1_000); i++) {
            Handshakes now = Handshakes.now(run, storms);
            print(phase, now.since(last), now);
            last = now;
        }
    }

    private static void print(String phase, Handshakes step, Handshakes now) {
        System.err.println(
                String.format(
                        Locale.ROOT,
                        "%-8s %,9.0f connections/s  failed %,d  broker %.2f cores, %,d MiB",
                        phase,
                        step.perSecond(),
                        now.count().failed(),
                        step.measurement().brokerCores(),
                        now.measurement().broker().residentBytes() >> 20));
    }

    private static void awaitLastAnswers(Run run, ConnectStorms storms) {
        for (int i = 0; i < LAST_ANSWERS_SECONDS * LOOKS_PER_SECOND; i++) {
            if (storms.count().connecting() == 0
                    || run.interruption().await(1_000 / LOOKS_PER_SECOND)) {
                return;
            }
        }
    }

    private static void reportFailures(Run run, Report report, ConnectStorms.Count total) {
        report.add("failed", "failed", total.failed())
                .add("unanswered", "unanswered at the end", (long) total.connecting());
        if (total.failed() > 0) {
            report.fault(total.failed() + " connections failed");
        }
        if (total.connecting() > 0 && !run.interruption().interrupted()) {
            report.fault(total.connecting() + " connections got no CONNACK");
        }
        run.loops().firstFault().ifPresent(report::fault);
    }
}
