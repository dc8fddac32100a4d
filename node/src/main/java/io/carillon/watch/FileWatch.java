package io.carillon.watch;

import io.carillon.loop.AnyThread;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Acts when files have changed and keep still: somebody may be writing them, and half a file can
 * look like a whole one. Looks at them now and then, since notices of the system are not to be had
 * of every file system.
 */
@AnyThread
public final class FileWatch implements Reloadable, AutoCloseable {
    /** A file's attributes; null if it can't be seen. */
    private record Look(FileTime modified, long bytes, @Nullable Object fileKey) {}

    private final List<Path> files;
    private final Runnable changed;
    private @Nullable ScheduledFuture<?> timer;

    private List<@Nullable Look> known;
    private List<@Nullable Look> last;

    private FileWatch(List<Path> files, Runnable changed) {
        this.files = List.copyOf(files);
        this.changed = changed;
        this.known = looks();
        this.last = known;
    }

    /**
     * Watches files from now on; blocks on them once.
     *
     * @param timer may be an event loop: it does not wait for the files
     * @param millis between two looks; a change is acted on after one or two
     * @param changed may block; called on threads of its own, never twice at once
     */
    public static FileWatch start(
            List<Path> files, ScheduledExecutorService timer, long millis, Runnable changed) {
        FileWatch watch = new FileWatch(files, changed);
        watch.timer =
                timer.scheduleWithFixedDelay(
                        () -> Thread.startVirtualThread(watch::look),
                        millis,
                        millis,
                        TimeUnit.MILLISECONDS);
        return watch;
    }

    /** Looks once. */
    private synchronized void look() {
        List<@Nullable Look> now = looks();
        if (!now.equals(known) && now.equals(last)) {
            known = now;
            changed.run();
        }
        last = now;
    }

    private List<@Nullable Look> looks() {
        return files.stream().<@Nullable Look>map(FileWatch::look).toList();
    }

    private static @Nullable Look look(Path file) {
        try {
            BasicFileAttributes seen = Files.readAttributes(file, BasicFileAttributes.class);
            return new Look(seen.lastModifiedTime(), seen.size(), seen.fileKey());
        } catch (IOException e) {
            return null;
        }
    }

    @Override
    public synchronized void reload() {
        known = looks();
        last = known;
        changed.run();
    }

    @Override
    public void close() {
        if (timer != null) {
            timer.cancel(false);
        }
    }
}
