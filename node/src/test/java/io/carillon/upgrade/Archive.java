package io.carillon.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The data that nodes of an earlier release have stored, as a file of this repository.
 *
 * @param format from 1; a new one for each release that stores something else
 * @param nodes how many: those of a cluster, or one
 */
record Archive(int format, int nodes) {
    /** For whoever stores something that no archive has. */
    static final String ADVICE =
            "this is stored, and no archive has it: nobody would notice if a later release lost it."
                    + " src/test/resources/stored/README.md tells how to make one that does";

    private static final Path ALL = Path.of("src/test/resources/stored");
    private static final List<Integer> SIZES = List.of(1, 3);

    /** Where those of a format are. */
    static Path folder(int format) {
        return ALL.resolve("format-" + format);
    }

    /** All formats that there are. */
    static List<Integer> formats() {
        return Stream.iterate(1, format -> format + 1)
                .takeWhile(format -> Files.exists(folder(format)))
                .toList();
    }

    /** Those of a format. */
    static List<Archive> of(int format) {
        return SIZES.stream().map(nodes -> new Archive(format, nodes)).toList();
    }

    /** The data directories of all formats, in a new folder. */
    static List<Path> unpackAll(Path parent) throws IOException {
        List<Path> dataDirs = new ArrayList<>();
        for (int format : formats()) {
            for (Archive archive : of(format)) {
                dataDirs.addAll(archive.unpack(parent).dataDirs());
            }
            dataDirs.add(ChangeOfVoters.unpack(format, parent));
        }
        return dataDirs;
    }

    /** Which parts are in it. */
    List<Part> parts() {
        return Part.ALL.stream().filter(part -> part.since() <= format).toList();
    }

    /** The nodes, which don't run yet, in a new folder there. */
    Nodes unpack(Path parent) throws IOException {
        Path folder = parent.resolve(name());
        Zip.unpack(file(".zip"), folder);
        Instant storedAt = Instant.parse(Files.readString(file(".made")).split("\\s")[0]);
        return new Nodes(folder, nodes, storedAt, true);
    }

    /** New nodes, which have nothing stored. */
    Nodes begin(Path parent) throws IOException {
        Path folder = Files.createDirectories(parent.resolve(name()));
        Logins.writeFiles(folder, nodes);
        return new Nodes(folder, nodes, Instant.now(), false);
    }

    /** Packs what nodes have stored that are stopped now. */
    void pack(Nodes stopped, String release) throws IOException {
        Zip.pack(stopped.folder(), file(".zip"));
        Files.writeString(file(".made"), stopped.storedAt() + " by release " + release + "\n");
    }

    private Path file(String ending) {
        return folder(format).resolve("nodes-" + nodes + ending);
    }

    /** Of the folder, and so of the cluster, which keeps it. */
    private String name() {
        return "format-" + format + "-nodes-" + nodes;
    }

    @Override
    public String toString() {
        return "format " + format + (nodes == 1 ? ", one node" : ", " + nodes + " nodes");
    }
}
