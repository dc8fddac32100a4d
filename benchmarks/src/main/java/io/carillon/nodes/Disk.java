package io.carillon.nodes;

import io.carillon.compare.CompareException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A disk for one node that can hang, fail, fill up and lose unsynced writes. It is a file system in
 * a file on a second such file system, which acts as its device. Needs root and loop devices. One
 * thread.
 */
public final class Disk implements AutoCloseable {
    static final String OUTER = "device-";
    static final String INNER = "disk-";

    private static final String IMAGE = "device.img";
    private static final String OUTER_SIZE = "2200M";
    private static final String INNER_SIZE = "2G";

    private final Path outerImage;
    private final Path outer;
    private final Path innerImage;
    private final Path inner;
    private boolean hangs;

    private Disk(Path folder) {
        outerImage = folder.resolve(IMAGE);
        // Whose they are is told by the names, should this process be killed.
        long pid = ProcessHandle.current().pid();
        outer = folder.resolve(OUTER + pid);
        innerImage = outer.resolve("disk.img");
        inner = folder.resolve(INNER + pid);
    }

    /**
     * An empty disk.
     *
     * @param folder for its files, which take as much room as what is written to the disk
     * @throws CompareException if this user or this machine can't have it
     */
    public static Disk create(Path folder) throws CompareException, InterruptedException {
        Disk disk = new Disk(folder);
        try {
            Files.createDirectories(disk.outer);
            Files.createDirectories(disk.inner);
            make(disk.outerImage, OUTER_SIZE);
            Shell.run("mount", "-o", "loop", disk.outerImage.toString(), disk.outer.toString());
            make(disk.innerImage, INNER_SIZE);
            disk.mountInner();
            return disk;
        } catch (InterruptedException e) {
            disk.close();
            throw e;
        } catch (CompareException | IOException e) {
            disk.close();
            throw new CompareException(
                    "disks of their own take root, loop devices and e2fsprogs: " + e.getMessage(),
                    e);
        }
    }

    private static void make(Path image, String size)
            throws CompareException, InterruptedException {
        Shell.run("truncate", "-s", size, image.toString());
        // All inodes now: else the system goes on writing to the disk by itself.
        Shell.run("mkfs.ext4", "-q", "-F", "-E", "lazy_itable_init=0", image.toString());
    }

    private void mountInner() throws CompareException, InterruptedException {
        Shell.run("mount", "-o", "loop", innerImage.toString(), inner.toString());
    }

    /** Where files can be put. */
    public Path folder() {
        return inner;
    }

    /** Writes to the system's memory work from now on, and a sync waits. */
    public void hang() throws CompareException, InterruptedException {
        hangs = true;
        Shell.run("fsfreeze", "-f", outer.toString());
    }

    /** It hangs no more. */
    public void resume() throws CompareException, InterruptedException {
        if (hangs) {
            Shell.run("fsfreeze", "-u", outer.toString());
            hangs = false;
        }
    }

    /** Nothing more can be written to it. */
    public void fill() throws CompareException, InterruptedException {
        try {
            long bytes = Files.getFileStore(inner).getUsableSpace();
            Shell.run("fallocate", "-l", Long.toString(bytes), fillerFile().toString());
        } catch (IOException e) {
            throw new CompareException(inner + " cannot be filled: " + e, e);
        }
    }

    private Path fillerFile() {
        return inner.resolve("ballast");
    }

    /** Every write and every sync fails from now on. */
    public void fail() throws CompareException {
        FileSystemShutdown.of(outer);
    }

    /** What was not synced is lost, as if the power had failed. The node has ended before. */
    public void loseUnsynced() throws CompareException, InterruptedException {
        FileSystemShutdown.of(inner);
        remount();
    }

    /** It is well again, with what it had. The node has ended before. */
    public void repair() throws CompareException, InterruptedException {
        resume();
        remount();
        try {
            Files.deleteIfExists(fillerFile());
        } catch (IOException e) {
            throw new CompareException(fillerFile() + " cannot be deleted: " + e, e);
        }
    }

    private void remount() throws CompareException, InterruptedException {
        Shell.run("umount", inner.toString());
        Shell.run("umount", outer.toString());
        Shell.run("mount", "-o", "loop", outerImage.toString(), outer.toString());
        mountInner();
    }

    /** Takes it away with all that is on it; the node should have ended. */
    @Override
    public void close() {
        try {
            attempt("fsfreeze", "-u", outer.toString());
            String left = attempt("umount", inner.toString());
            left += attempt("umount", outer.toString());
            deleteImage(outer);
            if (Files.exists(outerImage)) {
                System.err.println("a disk is left behind: " + left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** What it says if it is no success. */
    private static String attempt(String... command) throws InterruptedException {
        try {
            Shell.run(command);
            return "";
        } catch (CompareException e) {
            return e.getMessage() + " ";
        }
    }

    /** What an outer disk is in, unless it is mounted still. */
    static void deleteImage(Path outer) {
        try {
            boolean mounted =
                    Files.exists(outer)
                            && !Files.getFileStore(outer)
                                    .equals(Files.getFileStore(outer.resolveSibling(".")));
            if (!mounted) {
                Files.deleteIfExists(outer.resolveSibling(IMAGE));
            }
        } catch (IOException e) {
            System.err.println("the image of " + outer + " is left behind: " + e.getMessage());
        }
    }
}
