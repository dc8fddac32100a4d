package io.carillon.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.cluster.membership.Release;
import io.carillon.generated.GeneratedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The version is set in the root POM, and generated into the files that cannot refer to it. */
final class VersionTest {
    static String declared() throws IOException {
        return Files.readString(Path.of("../pom.xml")).split("</?revision>")[1];
    }

    @ParameterizedTest
    @CsvSource({
        "helm/carillon/Chart.yaml, ^version:\\s",
        "helm/carillon/Chart.yaml, ^appVersion:\\s",
        "docker/Dockerfile, ^ARG VERSION=",
        "node/docs/embedded.md, carillon-embedded</artifactId>\\s*<version>"
    })
    void copiesAreCurrent(String name, String prefix) throws IOException {
        GeneratedFile file = GeneratedFile.of(getClass(), name);
        Matcher version =
                Pattern.compile("(?m)(?<prefix>" + prefix + ")[\\w.-]+")
                        .matcher(Files.readString(file.path()));

        assertTrue(version.find(), name);
        file.assertText(version.replaceFirst("${prefix}" + declared()));
    }

    @Test
    void hasReleaseNotes() throws IOException {
        String heading = "## " + Release.parse(declared());

        assertTrue(Files.readAllLines(Path.of("docs/release-notes.md")).contains(heading), heading);
    }

    @Test
    void thePackagedConfigurationIsThatOfThePreviousRelease() throws Exception {
        byte[] file = Files.readAllBytes(Path.of("src/main/packages/carillon.yaml"));

        assertEquals(
                "75e8cd97ffb5f9286ecf8b9f869b051a351d04b436ed9d13a7fbe23d0b983309",
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(file)),
                "even a changed comment makes dpkg prompt during an upgrade, while the broker is down");
    }

    /** Otherwise a rolling upgrade or a rollback would be impossible. */
    @Test
    void sharesAClusterWithThePreviousRelease() throws IOException {
        Release previous = Release.parse("0.4.0");
        Release current = Release.parse(declared());

        assertTrue(current.compareTo(previous) > 0);
        assertTrue(previous.worksWith(current) && current.worksWith(previous));
    }
}
