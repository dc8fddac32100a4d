package io.carillon.nodes;

import io.carillon.compare.CompareException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;

/** A broker of any kind that a command line starts: one process. One thread. */
public final class CommandNode implements AutoCloseable {
    private static final int LOOK_EVERY_MILLIS = 20;
    private static final int ANSWER_MILLIS = 2_000;
    private static final int CONNACK = 0x20;

    /** CONNECT of MQTT 3.1.1 with a clean session, and DISCONNECT. */
    private static final byte[] CONNECT = {
        0x10, 17, 0, 4, 'M', 'Q', 'T', 'T', 4, 2, 0, 60, 0, 5, 'r', 'e', 'a', 'd', 'y'
    };

    private static final byte[] DISCONNECT = {(byte) 0xE0, 0};

    private final String command;
    private final InetSocketAddress mqtt;
    private final ManagedProcess program;

    /**
     * A broker that does not run yet.
     *
     * @param command for the system's shell; what it starts stays in the foreground
     * @param mqtt where it will listen
     * @param log what it says is appended to
     */
    public CommandNode(String command, InetSocketAddress mqtt, Path log) {
        this.command = command;
        this.mqtt = mqtt;
        this.program = new ManagedProcess(command, log);
    }

    public void launch() throws CompareException {
        // Without a shell in between: signals are to reach the broker.
        program.launch(new ProcessBuilder("sh", "-c", "exec " + command));
    }

    /**
     * Waits until it lets a client in.
     *
     * @throws CompareException if it ends or takes too long; the message shows its last words
     */
    public void awaitReady() throws CompareException, InterruptedException {
        program.await(this::ready, LOOK_EVERY_MILLIS, "lets no client in at " + mqtt + " in time");
    }

    private boolean ready() {
        try (Socket socket = new Socket()) {
            socket.setSoTimeout(ANSWER_MILLIS);
            socket.connect(mqtt, ANSWER_MILLIS);
            OutputStream out = socket.getOutputStream();
            out.write(CONNECT);
            InputStream in = socket.getInputStream();
            byte[] answer = in.readNBytes(4);
            boolean accepted = answer.length == 4 && answer[0] == CONNACK && answer[3] == 0;
            out.write(DISCONNECT);
            return accepted;
        } catch (IOException e) {
            // It is not ready: asked again until it is, or until that took too long.
            return false;
        }
    }

    /** Ends it by SIGKILL. */
    public void kill() throws InterruptedException {
        program.kill().waitFor();
    }

    /** Stops it by SIGSTOP: it is there and does nothing. */
    public void pause() throws CompareException, InterruptedException {
        program.pause();
    }

    /** Lets it go on by SIGCONT. */
    public void resume() throws CompareException, InterruptedException {
        program.resume();
    }

    /**
     * Ends it by SIGTERM, whatever it ends with.
     *
     * @throws CompareException if that takes too long
     */
    public void terminate() throws CompareException, InterruptedException {
        program.terminate();
    }

    @Override
    public void close() {
        if (program.isWanted()) {
            program.kill();
        }
    }
}
