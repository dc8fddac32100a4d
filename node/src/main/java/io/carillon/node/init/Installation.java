package io.carillon.node.init;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * How Carillon is installed.
 *
 * @param bin the directory of the programs; empty if they are on the PATH
 * @param serviceDirectory where the packages' systemd service reads its configuration
 */
record Installation(Path bin, Optional<Path> serviceDirectory) {
    static final Path SERVICE_DATA = Path.of("/var/lib/carillon");

    static Installation ofProcess() {
        // The launcher lists the jars in lib with absolute paths.
        Path jar = Path.of(System.getProperty("java.class.path").split(":", 2)[0]);
        return Files.exists(jar.resolveSibling("set-up"))
                ? new Installation(Path.of(""), Optional.of(Path.of("/etc/carillon")))
                : new Installation(jar.resolveSibling("../bin").normalize(), Optional.empty());
    }
}
