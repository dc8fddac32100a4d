package io.carillon.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Creates directories that only their owner can access, because they contain users' messages. The
 * permissions of the files inside then don't matter.
 */
public final class PrivateFolder {
    private static final Set<PosixFilePermission> OWNER_ONLY =
            PosixFilePermissions.fromString("rwx------");

    /** The sticky bit marks a directory that many users share, such as {@code /tmp}. */
    private static final int STICKY = 01000;

    private PrivateFolder() {}

    /** Creates the directory and its parents. An existing directory keeps its permissions. */
    public static void make(Path folder) throws IOException {
        Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(OWNER_ONLY));
    }

    /**
     * Removes the group's and others' permissions from an existing directory.
     *
     * @return false if that was not done, because the directory is shared or belongs to another
     *     user
     */
    public static boolean close(Path folder) {
        try {
            if (Files.getPosixFilePermissions(folder).equals(OWNER_ONLY)) {
                return true;
            }
            int mode = (int) Files.getAttribute(folder, "unix:mode");
            if ((mode & STICKY) != 0) {
                return false;
            }
            Files.setPosixFilePermissions(folder, OWNER_ONLY);
            return true;
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }
}
