package io.carillon.node.init;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/** Files in one directory that are created together or not at all, and replace nothing. */
final class NewFiles {
    static final String PUBLIC = "rw-r--r--";
    static final String GROUP = "rw-r-----";
    static final String PRIVATE = "rw-------";

    private record Entry(Path path, String permissions, String text) {}

    private final Path directory;
    private final List<Entry> entries = new ArrayList<>();

    NewFiles(Path directory) {
        this.directory = directory;
    }

    Path add(String name, String permissions, String text) {
        entries.add(new Entry(directory.resolve(name), permissions, text));
        return entries.getLast().path();
    }

    List<Path> paths() {
        return entries.stream().map(Entry::path).toList();
    }

    /** With {@code inheritGroup}, each new file and directory gets the group of its parent. */
    void write(boolean inheritGroup) throws IOException, InitException {
        for (Path path : paths()) {
            if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
                throw new InitException(
                        path + " already exists; choose another directory with --dir");
            }
        }
        List<Path> created = new ArrayList<>();
        try {
            for (Path missing : missingDirectories()) {
                created.add(Files.createDirectory(missing));
                setAccess(missing, "rwxr-xr-x", inheritGroup);
            }
            var ownerOnly =
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(PRIVATE));
            for (Entry entry : entries) {
                created.add(Files.createFile(entry.path(), ownerOnly));
                Files.writeString(entry.path(), entry.text());
                setAccess(entry.path(), entry.permissions(), inheritGroup);
            }
        } catch (IOException e) {
            for (Path path : created.reversed()) {
                Files.delete(path);
            }
            throw e;
        }
    }

    private List<Path> missingDirectories() {
        List<Path> missing = new ArrayList<>();
        for (Path path = directory; path != null && !Files.exists(path); path = path.getParent()) {
            missing.addFirst(path);
        }
        return missing;
    }

    private static void setAccess(Path path, String permissions, boolean inheritGroup)
            throws IOException {
        if (inheritGroup) {
            Files.setAttribute(
                    path, "unix:gid", Files.getAttribute(path.resolveSibling("."), "unix:gid"));
        }
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
    }
}
