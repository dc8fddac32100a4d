package io.carillon.check.nemesis;

import io.carillon.check.nemesis.Fault.Link;
import io.carillon.testing.HarnessException;
import io.carillon.testing.ManagedProcess;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;

/** Applies faults to any broker that {@code --command} starts. It is node 0, and the only one. */
public final class CommandTarget implements FaultTarget, AutoCloseable {
    private static final int ANSWER_MILLIS = 2_000;
    private static final int CONNACK = 0x20;

    /** CONNECT of MQTT 3.1.1 with a clean session, and DISCONNECT. */
    private static final byte[] CONNECT = {
        0x10, 17, 0, 4, 'M', 'Q', 'T', 'T', 4, 2, 0, 60, 0, 5, 'r', 'e', 'a', 'd', 'y'
    };

    private static final byte[] DISCONNECT = {(byte) 0xE0, 0};

    private final String command;
    private final InetSocketAddress mqtt;
    private final Path log;
    private volatile ManagedProcess broker;

    /** Starts a shell command that stays in the foreground and listens at {@code mqtt}. */
    public CommandTarget(String command, InetSocketAddress mqtt, Path log) {
        this.command = command;
        this.mqtt = mqtt;
        this.log = log;
        this.broker = start();
    }

    private ManagedProcess start() {
        // With exec, signals reach the broker instead of the shell.
        return new ManagedProcess(command, new ProcessBuilder("sh", "-c", "exec " + command), log);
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

    @Override
    public void close() {
        broker.close();
    }

    @Override
    public void kill(int node) {
        broker.kill9();
    }

    @Override
    public void pause(int node) {
        broker.pause();
    }

    @Override
    public void resume(int node) {
        broker.resume();
    }

    @Override
    public void terminate(int node) {
        broker.terminate();
    }

    @Override
    public void launch(int node) {
        broker = start();
    }

    @Override
    public void awaitReady(int node) {
        broker.await("it accepted a client at " + mqtt, this::ready);
    }

    @Override
    public void cut(List<Link> links) {
        throw unsupported("a network");
    }

    @Override
    public void hangDisk(int node, boolean hangs) {
        throw unsupported("a disk");
    }

    @Override
    public void fillDisk(int node) {
        throw unsupported("a disk");
    }

    @Override
    public void failDisk(int node) {
        throw unsupported("a disk");
    }

    @Override
    public void repairDisk(int node) {
        throw unsupported("a disk");
    }

    @Override
    public void loseUnsynced(int node) {
        throw unsupported("a disk");
    }

    private static HarnessException unsupported(String of) {
        return new HarnessException("a broker by --command has not " + of + " of its own");
    }
}
