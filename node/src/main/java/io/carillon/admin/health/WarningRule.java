package io.carillon.admin.health;

import io.carillon.api.server.Findings;
import io.carillon.api.v1.Finding;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * Reports a finding for each subject of a signal.
 *
 * @param alert the name of the matching Prometheus alert
 * @param message may contain {subject}, and the signal as {value} or as {time}
 */
record WarningRule(
        String alert, Finding.Severity severity, Signal signal, String message, String fix) {
    private static final int SUBJECTS_MAX = 20;
    private static final int SUBJECT_LENGTH_MAX = 200;

    static WarningRule critical(String alert, Signal signal, String message, String fix) {
        return new WarningRule(alert, Finding.Severity.CRITICAL, signal, message, fix);
    }

    static WarningRule warning(String alert, Signal signal, String message, String fix) {
        return new WarningRule(alert, Finding.Severity.WARNING, signal, message, fix);
    }

    Stream<Finding> evaluate(Reading reading) {
        return signal.read(reading).entrySet().stream()
                .limit(SUBJECTS_MAX)
                .map(
                        each ->
                                Findings.of(
                                        severity,
                                        alert,
                                        describe(each.getKey(), Math.round(each.getValue())),
                                        fix));
    }

    private String describe(String subject, long value) {
        String text =
                message.contains("{time}")
                        ? message.replace("{time}", Instant.ofEpochSecond(value).toString())
                        : message.replace("{value}", Long.toString(value));
        return text.replace(
                "{subject}", subject.substring(0, Math.min(subject.length(), SUBJECT_LENGTH_MAX)));
    }
}
