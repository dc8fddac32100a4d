package io.carillon.fleetday.client;

import io.carillon.bench.transport.Transport;
import io.carillon.testing.HarnessException;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All clients of a run. Its methods block until their work is done; any thread but the loop's. */
public final class Fleet implements AutoCloseable {
    private static final int BUSY_CLIENTS = 12;
    private static final long TICK_MILLIS = 20;
    private static final int TICKS_PER_BUSY_MESSAGE = 10;
    private static final Duration REPORT_INTERVAL = Duration.ofMinutes(10);

    /**
     * The most devices that connect at once when the fleet starts, and the most pending commands.
     */
    private static final int WINDOW = 1_000;

    /** Devices that one task visits, so that busy clients are not delayed. */
    private static final int SLICE = 20_000;

    /** The devices that are connected, and the longest wait since the previous sample. */
    public record Sample(int online, long longestBusyWaitMicros) {}

    private final EventLoopGroup group =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final EventLoop loop = group.next();
    private final Bootstrap sockets = new Bootstrap().group(group).channel(NioSocketChannel.class);
    private final Network network;
    private final List<Device> devices = new ArrayList<>();
    private final List<BusyClient> busy;
    private final Backend backend;
    private final StatusReader reader;
    private final Duration patience;
    private final long startNanos = System.nanoTime();
    private long ticks;
    private long pings;
    private long reports;
    private int broadcasts;

    /**
     * Creates the clients without connecting them.
     *
     * @param enrolled whether the broker has their sessions from an earlier run
     * @param backoffMax the longest delay before a client reconnects
     * @param patience a wait fails after so long without progress, beyond that delay
     */
    public Fleet(
            int size,
            Map<String, String> passwords,
            boolean enrolled,
            Duration backoffMax,
            Duration patience) {
        this.patience = patience.plus(backoffMax);
        network = new Network(loop, backoffMax.toMillis());
        deviceIds(size)
                .forEach(
                        id ->
                                devices.add(
                                        new Device(
                                                network, id, password(passwords, id), enrolled)));
        busy =
                busyIds()
                        .map(id -> new BusyClient(network, id, password(passwords, id), enrolled))
                        .toList();
        backend = new Backend(network, password(passwords, Backend.ID), enrolled, devices);
        reader = new StatusReader(network, password(passwords, StatusReader.ID));
        var _ = loop.scheduleAtFixedRate(this::tick, 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static String password(Map<String, String> passwords, String id) {
        String password = passwords.get(id);
        if (password == null) {
            throw new HarnessException("no password for " + id + "; delete the work directory");
        }
        return password;
    }

    public static Stream<String> deviceIds(int size) {
        return IntStream.range(0, size).mapToObj(Device::idOf);
    }

    public static Stream<String> serviceIds() {
        return Stream.concat(Stream.of(Backend.ID, StatusReader.ID), busyIds());
    }

    private static Stream<String> busyIds() {
        return IntStream.range(0, BUSY_CLIENTS).mapToObj(i -> "busy-" + i);
    }

    /** Sends new connections to a node that is ready. Devices use virtual connections. */
    public void addNode(String name, InetSocketAddress mqtt) {
        addNode(name, mqtt, new TunnelEndpoint(sockets, mqtt.getHostString()));
    }

    /**
     * Sends new connections to a node that is ready. Each device opens a real socket to the given
     * listener.
     */
    public void addNode(
            String name, InetSocketAddress mqtt, InetSocketAddress listener, Transport transport) {
        addNode(name, mqtt, new SocketEndpoint(sockets, listener, transport));
    }

    private void addNode(String name, InetSocketAddress mqtt, Endpoint forDevices) {
        Endpoint forServices = new SocketEndpoint(sockets, mqtt, Transport.PLAIN);
        run(() -> network.add(new Network.Node(name, forDevices, forServices)));
    }

    /** Marks a node as stopping, so that it may disconnect its clients from now on. */
    public void removeNode(String name) {
        run(() -> network.remove(name));
    }

    /** Sends the pings and reports that are due, spread evenly over their intervals. */
    private void tick() {
        long millis = (System.nanoTime() - startNanos) / 1_000_000;
        pings = visit(pings, millis, Session.KEEP_ALIVE_SECONDS * 1_000L, Device::ping);
        reports = visit(reports, millis, REPORT_INTERVAL.toMillis(), Device::report);
        ticks++;
        for (int i = 0; i < busy.size(); i++) {
            if ((ticks + i) % TICKS_PER_BUSY_MESSAGE == 0) {
                busy.get(i).publishNext();
            }
        }
        if (ticks % (60_000 / TICK_MILLIS) == 0) {
            backend.ping();
        }
    }

    private long visit(long done, long millis, long intervalMillis, Consumer<Device> action) {
        long due = millis * devices.size() / intervalMillis;
        for (long next = done; next < due; next++) {
            action.accept(devices.get((int) (next % devices.size())));
        }
        return due;
    }

    /** Connects the services, and then the devices as fast as the broker accepts them. */
    public void connect() throws InterruptedException {
        run(
                () -> {
                    backend.connect();
                    busy.forEach(Session::connect);
                });
        await(1, () -> backend.isOnline() ? 1 : 0, () -> "the backend is offline");
        forEach(devices.size(), index -> index < network.tally.online + WINDOW, Device::connect);
    }

    /** Sends a command to each of {@code count} devices, which are spread over the fleet. */
    public void command(int count) throws InterruptedException {
        forEach(
                count,
                _ -> backend.unacknowledged() < WINDOW,
                device -> backend.publish(device.nextCommand()));
    }

    public void broadcast() {
        run(
                () -> {
                    String payload = network.payload(++broadcasts, 0);
                    backend.publish(
                            new Outbox.Message(Device.BROADCAST_TOPIC, payload, false, _ -> {}));
                });
    }

    /** Waits until each device is connected, is shown as online, and has exchanged all messages. */
    public void awaitSettled() throws InterruptedException {
        await(devices.size(), () -> network.tally.online, () -> "devices stay offline");
        int[] next = {0};
        await(
                devices.size(),
                () -> {
                    int end = Math.min(devices.size(), next[0] + SLICE);
                    while (next[0] < end && unsettled(next[0]) == null) {
                        next[0]++;
                    }
                    return next[0];
                },
                () -> Device.idOf(next[0]) + " " + unsettled(next[0]));
    }

    private @Nullable String unsettled(int index) {
        return devices.get(index).unsettled(broadcasts);
    }

    /** Reads and checks the retained status of every device. */
    public void readStatuses() throws InterruptedException {
        run(reader::connect);
        await(devices.size(), reader::devicesSeen, () -> "retained statuses are missing");
        run(reader::stop);
    }

    /** Disconnects the devices normally, so that the stored data has no wills due. */
    public void disconnect() throws InterruptedException {
        forEach(devices.size(), _ -> true, Device::stop);
        run(
                () -> {
                    backend.stop();
                    busy.forEach(Session::stop);
                });
    }

    public void violation(String kind, String example) {
        run(() -> network.tally.violation(kind, example));
    }

    public Sample sample() {
        return call(() -> new Sample(network.tally.online, network.tally.takeLongestBusyWait()));
    }

    public Tally.Counts takeCounts() {
        return call(network.tally::take);
    }

    private void forEach(int count, IntPredicate mayGoOn, Consumer<Device> action)
            throws InterruptedException {
        int[] done = {0};
        await(
                count,
                () -> {
                    int end = Math.min(count, done[0] + WINDOW);
                    for (; done[0] < end && mayGoOn.test(done[0]); done[0]++) {
                        action.accept(devices.get((int) ((long) done[0] * devices.size() / count)));
                    }
                    return done[0];
                },
                () -> "the broker makes no progress");
    }

    /** Polls the progress on the loop until it reaches the goal. */
    private void await(int goal, IntSupplier progress, Supplier<String> obstacle)
            throws InterruptedException {
        int worst = goal;
        int best = goal;
        long bestNanos = System.nanoTime();
        for (int now = call(progress::getAsInt); now < goal; now = call(progress::getAsInt)) {
            // Devices notice a kill one by one, so progress counts from the lowest value.
            if (now < worst || now > best) {
                worst = Math.min(worst, now);
                best = now;
                bestNanos = System.nanoTime();
            } else if (System.nanoTime() - bestNanos > patience.toNanos()) {
                throw new HarnessException(
                        "stuck at %,d of %,d for %d s: %s"
                                .formatted(now, goal, patience.toSeconds(), call(obstacle::get)));
            }
            TimeUnit.MILLISECONDS.sleep(TICK_MILLIS);
        }
    }

    private void run(Runnable task) {
        loop.submit(task).syncUninterruptibly();
    }

    private <T> T call(Callable<T> task) {
        return loop.submit(task).syncUninterruptibly().getNow();
    }

    @Override
    public void close() {
        group.shutdownGracefully(0, 5, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
