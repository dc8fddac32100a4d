package io.carillon.node.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.carillon.node.deployment.StartException;
import io.carillon.text.HomePath;
import io.carillon.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where a relative {@code node.dataDir} led before. It keeps a node that is started from another
 * directory from coming up empty. The node never chooses another directory itself. Blocks.
 *
 * @param workingDir absolute
 * @param stateDir the user's directory for such records
 */
public record DataLocation(
        Path dataDir, Optional<Path> configFile, Path workingDir, Path stateDir) {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.node");

    public static DataLocation ofProcess(Path dataDir, Optional<Path> configFile) {
        Map<String, String> environment = System.getenv();
        String state = environment.getOrDefault("XDG_STATE_HOME", "");
        return new DataLocation(
                dataDir,
                configFile,
                Path.of("").toAbsolutePath(),
                Path.of(
                        state.startsWith("/") ? state : HomePath.expand("~/.local/state"),
                        "carillon"));
    }

    /**
     * Throws if the node would start empty although its configuration file has data elsewhere.
     * Without a file, another directory may well be meant as another broker, so that is only
     * logged.
     */
    public void check() throws StartException {
        if (dataDir.isAbsolute() || hasData(resolved())) {
            return;
        }
        // A container's working directory is the data directory of the image's own configuration.
        Optional<Path> elsewhere =
                Stream.of(
                                remembered(),
                                file().map(file -> file.resolveSibling(dataDir).normalize()),
                                Optional.of(workingDir))
                        .flatMap(Optional::stream)
                        .filter(DataLocation::hasData)
                        .findFirst();
        if (elsewhere.isEmpty()) {
            return;
        }
        String cause =
                ("node.dataDir is the relative path %s, so this node has no data in %s, but there is data"
                                + " in %s. Set node.dataDir to the absolute path of the one to use")
                        .formatted(dataDir, resolved(), elsewhere.get());
        if (configFile.isPresent()) {
            throw new StartException(cause);
        }
        LOG.warn("starting empty: {}", cause);
    }

    /** Records the location for the next start, if the user has a place for that. */
    public void remember() {
        if (dataDir.isAbsolute()) {
            return;
        }
        try {
            Files.createDirectories(stateDir);
            Files.writeString(record(), resolved().toString());
        } catch (IOException e) {
            LOG.warn(
                    "node.dataDir is relative, and its location cannot be recorded ({}): set it to {}",
                    e.toString(),
                    resolved());
        }
    }

    private Optional<Path> remembered() {
        try {
            return Optional.of(Path.of(TextFile.read(record())));
        } catch (IOException | InvalidPathException _) {
            return Optional.empty();
        }
    }

    private Path record() {
        String key = file().map(Path::toString).orElse("") + "\n" + dataDir.normalize();
        return stateDir.resolve("data-dir-" + UUID.nameUUIDFromBytes(key.getBytes(UTF_8)));
    }

    /** Symbolic links stay, so that a link to the current release names the same file. */
    private Optional<Path> file() {
        return configFile.map(file -> workingDir.resolve(file).normalize());
    }

    private Path resolved() {
        return workingDir.resolve(dataDir).normalize();
    }

    private static boolean hasData(Path directory) {
        return Files.exists(directory.resolve("db/CURRENT"));
    }
}
