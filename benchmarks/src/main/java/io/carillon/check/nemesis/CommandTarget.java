package io.carillon.check.nemesis;

import io.carillon.check.nemesis.Fault.Link;
import io.carillon.mqtt.packet.Connect;
import io.carillon.mqtt.packet.ConnectProperties;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.net.client.BlockingClient;
import io.carillon.testing.HarnessException;
import io.carillon.testing.ManagedProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Applies faults to any broker that {@code --command} starts. It is node 0, and the only one. */
public final class CommandTarget implements FaultTarget, AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Connect CONNECT =
            new Connect(
                    MqttVersion.V3_1_1,
                    "ready",
                    true,
                    60,
                    null,
                    null,
                    null,
                    ConnectProperties.DEFAULT);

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
        try (BlockingClient client =
                new BlockingClient(new Socket(), mqtt, CONNECT.version(), TIMEOUT)) {
            return !client.connect(CONNECT).reason().isError();
        } catch (IOException e) {
            // Not ready yet; the caller retries until its timeout.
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
