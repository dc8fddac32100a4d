package io.carillon.api.cli.importer.mosquitto;

import io.carillon.api.cli.connect.Problem;
import io.carillon.api.cli.importer.Findings;
import io.carillon.api.cli.importer.SourceFiles;
import io.carillon.api.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * {@code mosquitto.conf} and what it includes, sorted by what the options are about. Source:
 * mosquitto.conf(5).
 */
final class ConfFile {
    private static final Set<String> OF_LISTENER =
            Set.of(
                    "port",
                    "bind_address",
                    "protocol",
                    "cafile",
                    "capath",
                    "certfile",
                    "keyfile",
                    "crlfile",
                    "require_certificate",
                    "use_identity_as_username",
                    "use_subject_as_username",
                    "tls_version",
                    "mount_point",
                    "psk_hint",
                    "bind_interface");
    private static final Set<String> OF_BRIDGE =
            Set.of(
                    "address",
                    "addresses",
                    "topic",
                    "cleansession",
                    "keepalive_interval",
                    "clientid",
                    "username",
                    "password",
                    "local_clientid");

    private final Path folder;
    private final Options general = new Options();
    private final Options defaultListener = new Options();
    private final List<Options> listeners = new ArrayList<>();
    private final List<Options> bridges = new ArrayList<>();

    /** One without options. */
    ConfFile(Path folder) {
        this.folder = folder;
    }

    static ConfFile read(Path folder, Path file) {
        ConfFile conf = new ConfFile(folder);
        conf.readLines(file, true);
        return conf;
    }

    private void readLines(Path file, boolean main) {
        int number = 0;
        for (String text : SourceFiles.text(file).lines().map(TextFile::strip).toList()) {
            number++;
            if (text.isEmpty() || text.startsWith("#")) {
                continue;
            }
            String[] words = text.split("\\h+", 2);
            String place = file + ":" + number;
            if (words.length < 2 || !words[0].matches("[\\w.-]+")) {
                throw new Problem(
                        place
                                + ": expected an option and its value; mend the line, or put # before it");
            }
            if (!words[0].equals("include_dir")) {
                add(new Options.Line(words[0], words[1], place));
            } else if (main) {
                include(require(words[1]));
            } // Mosquitto includes nothing from included files
        }
    }

    private void include(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            files.filter(file -> file.toString().endsWith(".conf"))
                    .sorted(
                            Comparator.comparing(Path::toString, String.CASE_INSENSITIVE_ORDER)
                                    .thenComparing(Path::toString))
                    .forEach(file -> readLines(file, false));
        } catch (IOException e) {
            throw SourceFiles.unreadable(directory, e);
        }
    }

    private void add(Options.Line line) {
        String key = line.key();
        if (key.equals("listener")) {
            listeners.add(new Options());
            listeners.getLast().add(line);
        } else if (key.equals("connection")) {
            bridges.add(new Options());
            bridges.getLast().add(line);
        } else if (OF_LISTENER.contains(key)) {
            boolean ofDefault =
                    listeners.isEmpty() || key.equals("port") || key.equals("bind_address");
            (ofDefault ? defaultListener : listeners.getLast()).add(line);
        } else if (!bridges.isEmpty()
                && (OF_BRIDGE.contains(key)
                        || key.startsWith("bridge_")
                        || key.startsWith("remote_"))) {
            bridges.getLast().add(line);
        } else {
            general.add(line);
        }
    }

    Options general() {
        return general;
    }

    /** With the default listener, if it is configured. */
    List<Options> listeners() {
        boolean used = defaultListener.has("port") || defaultListener.has("bind_address");
        return used
                ? Stream.concat(Stream.of(defaultListener), listeners.stream()).toList()
                : listeners;
    }

    List<Options> bridges() {
        return bridges;
    }

    /**
     * A file that the configuration names. The folder may be a copy from another machine, so the
     * ends of the path are looked for in it first, the longest first.
     */
    Optional<Path> find(String name) {
        try {
            Path named = Path.of(name);
            for (int i = 0; i < named.getNameCount(); i++) {
                Path copy = folder.resolve(named.subpath(i, named.getNameCount()));
                if (Files.exists(copy)) {
                    return Optional.of(copy.toAbsolutePath().normalize());
                }
            }
            // One in a folder that may not be looked into is there, and reading it says why not.
            return Optional.of(named).filter(path -> path.isAbsolute() && !Files.notExists(path));
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    Path require(String name) {
        return find(name)
                .orElseThrow(
                        () ->
                                new Problem(
                                        Problem.Kind.NOT_FOUND,
                                        "the configuration names "
                                                + name
                                                + ", which is not there; copy it into "
                                                + folder));
    }

    /** The path of a certificate or key, which stays where it is. */
    String pathOf(String name) {
        return find(name).map(Path::toString).orElse(name);
    }

    void reportUnread(Findings findings) {
        Stream.of(List.of(general, defaultListener), listeners, bridges)
                .flatMap(List::stream)
                .forEach(options -> options.report(findings));
    }
}
