package io.carillon.workbench;

import io.carillon.testing.ManagedProcess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** One worker process, and the part of its output that is not read yet. */
final class Pod implements AutoCloseable {
    final ManagedProcess process;
    private final InputStream log;
    private String partialLine = "";
    private boolean ready;

    Pod(ManagedProcess process, Path log) throws IOException {
        this.process = process;
        this.log = Files.newInputStream(log);
    }

    boolean isReady() {
        return ready;
    }

    /** The complete lines since the last call. */
    String newOutput() throws IOException {
        String text = partialLine + new String(log.readAllBytes(), StandardCharsets.UTF_8);
        int end = text.lastIndexOf('\n') + 1;
        partialLine = text.substring(end);
        ready |= text.contains("ready");
        return text.substring(0, end);
    }

    @Override
    public void close() throws IOException {
        process.close();
        log.close();
    }
}
