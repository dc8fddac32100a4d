package io.carillon.node.certificate;

import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.netty.pkitesting.CertificateBuilder;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ExpiryWarningsTest {
    @Test
    void warnsBeforeAndAtTheExpiryAndThenDaily() throws Exception {
        Instant end = Instant.parse("2030-01-01T00:00:00Z");
        List<X509Certificate> chain =
                List.of(
                        new CertificateBuilder()
                                .subject("CN=a")
                                .notBefore(end.minus(Duration.ofDays(90)))
                                .notAfter(end)
                                .setIsCertificateAuthority(true)
                                .buildSelfSigned()
                                .getCertificate());
        ExpiryWarnings warnings = new ExpiryWarnings();
        assertLinesMatch(
                List.of(
                        "",
                        ".* of admin.tls expires at 2030.*",
                        "",
                        ".* expired at .*",
                        "",
                        ".* expired at .*"),
                Stream.of(-240, -2, -1, 1, 2, 26)
                        .map(
                                hours ->
                                        String.join(
                                                "",
                                                warnings.due(
                                                        "admin.tls",
                                                        chain,
                                                        end.plus(Duration.ofHours(hours)))))
                        .toList());
    }
}
