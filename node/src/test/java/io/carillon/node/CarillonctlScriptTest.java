package io.carillon.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The startup cache of {@code bin/carillonctl}. A script stands in for Java. */
final class CarillonctlScriptTest {
    private static final String JAVA =
            """
        #!/bin/sh
        for each; do case $each in -XX:AOTCacheOutput=*) touch "${each#*=}" ;; esac; done
        echo result
        """;

    @TempDir Path home;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void creatingTheCacheIsAnnouncedOnceAndNeverInTheOutput(boolean merged) throws Exception {
        for (String file : List.of("bin/carillonctl", "lib/java-home.sh")) {
            Files.createDirectories(home.resolve(file).getParent());
            Files.copy(Path.of("src/main/dist", file), home.resolve(file));
        }
        Files.createFile(home.resolve("lib/carillon-cli-1.jar"));
        Files.writeString(home.resolve("release"), "JAVA_VERSION=25\n");
        assertTrue(Files.writeString(home.resolve("bin/java"), JAVA).toFile().setExecutable(true));

        assertEquals(!merged, errorOutput(merged).contains("creating a startup cache"));
        assertEquals("", errorOutput(merged));
    }

    private String errorOutput(boolean merged) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder("sh", home.resolve("bin/carillonctl").toString())
                        .redirectErrorStream(merged);
        builder.environment().put("CARILLON_JAVA_HOME", home.toString());
        Process process = builder.start();
        assertEquals("result\n", process.inputReader().readAllAsString());
        assertEquals(0, process.waitFor());
        return process.errorReader().readAllAsString();
    }
}
