package io.carillon.config.certificate;

import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * One result of {@link CertificateChecks}.
 *
 * @param id the name of its finding in {@code doctor}
 * @param isError whether it locks out clients or nodes, or admits devices as nodes
 * @param message begins with the setting
 */
public record CertificateProblem(String id, boolean isError, String message, String fix) {
    public void log(Logger log) {
        log.atLevel(isError ? Level.ERROR : Level.WARN).log("{}", this);
    }

    @Override
    public String toString() {
        return message + ". " + fix;
    }
}
