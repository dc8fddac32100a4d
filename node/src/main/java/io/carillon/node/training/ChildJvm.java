package io.carillon.node.training;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Starts a JVM for work whose classes must stay out of the cache. */
final class ChildJvm {
    private ChildJvm() {}

    static Process start(Path directory, Path log, String... mainAndArguments) throws IOException {
        ProcessBuilder java =
                new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx128m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "-Duser.home=" + directory,
                        "-cp",
                        System.getProperty("java.class.path"));
        java.command().addAll(List.of(mainAndArguments));
        return java.directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }
}
