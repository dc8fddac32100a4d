package io.carillon.bench.scenario;

import io.carillon.bench.client.LoadException;
import io.carillon.bench.report.Latency;
import io.carillon.bench.report.Report;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Enrolls devices, reconnects them, and has some publish at a fixed rate to a shared group of
 * persistent backends.
 */
public final class FleetScenario implements Scenario {
    @Override
    public Report run(Run run) throws LoadException, IOException {
        Report report = new Report();
        boolean measured = false;
        try (Fleet fleet = new Fleet(run)) {
            reportMemory(run, report, "brokerResidentBytesBefore", "before");
            enroll(run, fleet, report);
            reportMemory(run, report, "brokerResidentBytesEnrolled", "enrolled");
            if (run.settings().reconnects() > 0) {
                reconnect(run, fleet, report);
            }
            if (!run.interruption().interrupted()) {
                publish(run, fleet.connect(), report);
                reportMemory(run, report, "brokerResidentBytesAfter", "after traffic");
            }
            measured = true;
            System.err.println("removing sessions and retained messages");
        } catch (LoadException e) {
            if (!measured) {
                throw e;
            }
            report.fault("the cleanup failed: " + e.getMessage());
        }
        run.reportFaults(report);
        return report;
    }

    private static void enroll(Run run, Fleet fleet, Report report)
            throws LoadException, IOException {
        System.err.println("enrolling " + run.settings().devices() + " devices");
        Measurement begin = Measurement.now(run);
        int devices = fleet.enroll();
        Measurement measured = Measurement.now(run).since(begin);
        report.add("enrolled", "devices enrolled", devices)
                .add("enrolledPerSecond", "enrolled per second", measured.perSecond(devices));
        if (!run.settings().brokerPids().isEmpty()) {
            report.add(
                    "brokerCpuMicrosPerEnrollment",
                    "broker CPU, µs per enrollment",
                    measured.brokerMicrosPer(devices));
        }
    }

    private static void reconnect(Run run, Fleet fleet, Report report)
            throws LoadException, IOException {
        System.err.println("reconnecting");
        if (run.settings().count() == 0) {
            warmUpReconnects(run, fleet);
        }
        Measurement begin = Measurement.now(run);
        int reconnects = fleet.reconnect(run.settings().reconnects());
        Measurement measured = Measurement.now(run).since(begin);
        report.add("reconnects", "reconnects", reconnects)
                .add(
                        "reconnectsPerSecond",
                        "reconnects per second",
                        measured.perSecond(reconnects));
        if (!run.settings().brokerPids().isEmpty()) {
            report.add(
                    "brokerCpuMicrosPerReconnect",
                    "broker CPU, µs per reconnect",
                    measured.brokerMicrosPer(reconnects));
        }
    }

    private static void warmUpReconnects(Run run, Fleet fleet) throws LoadException, IOException {
        Settings settings = run.settings();
        Warmup warmup = new Warmup(settings.warmupSeconds(), settings.steadySeconds());
        while (!warmup.isOver() && !run.interruption().interrupted()) {
            Measurement begin = Measurement.now(run);
            long reconnects = 0;
            while (System.nanoTime() - begin.nanos() < TimeUnit.SECONDS.toNanos(1)
                    && !run.interruption().interrupted()) {
                reconnects += fleet.reconnect(settings.connecting());
            }
            warmup.second(Measurement.now(run).since(begin), reconnects);
        }
    }

    private static void publish(Run run, Traffic traffic, Report report) throws IOException {
        run.loops().onEach(loop -> loop.latency().timeAll());
        Progress progress = new Progress(run, traffic);
        Measurement measured = OnlineScenario.measure(run, traffic, progress);
        // Latencies are read after the backlog has drained, or the slowest messages would be
        // missing.
        progress.untilQuiet("settle");
        OnlineScenario.report(
                report, traffic, measured, run.loops().latency(), run.loops().lateness());
        Latency puback = run.loops().pubackLatency();
        report.add("pubackSamples", "PUBACKs timed", puback.samples())
                .add("pubackMicrosP50", "PUBACK p50, µs", puback.percentileMicros(50))
                .add("pubackMicrosP99", "PUBACK p99, µs", puback.percentileMicros(99))
                .add("pubackMicrosMax", "PUBACK, longest, µs", puback.percentileMicros(100));
    }

    private static void reportMemory(Run run, Report report, String key, String when)
            throws IOException {
        if (!run.settings().brokerPids().isEmpty()) {
            report.add(
                    key,
                    "broker memory " + when + ", bytes",
                    Measurement.now(run).broker().residentBytes());
        }
    }
}
