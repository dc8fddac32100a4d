package io.carillon.userbench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.carillon.api.v1.ImportUsersRequest;
import io.carillon.api.v1.ImportUsersResponse;
import io.carillon.api.v1.PutUserRequest;
import io.carillon.api.v1.RemoveUserRequest;
import io.carillon.api.v1.UserServiceGrpc;
import io.carillon.api.v1.UserServiceGrpc.UserServiceBlockingStub;
import io.carillon.mqtt.packet.Connack;
import io.carillon.mqtt.packet.Connect;
import io.carillon.mqtt.packet.ConnectProperties;
import io.carillon.mqtt.packet.Disconnect;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.net.client.BlockingClient;
import io.carillon.testing.BrokerProcess;
import io.carillon.testing.Commands;
import io.carillon.testing.HarnessException;
import io.carillon.testing.Launcher;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A standalone node with stored users, and the operations that are measured on it. */
final class UserNode implements AutoCloseable {
    private static final int IMPORT_BATCH = 10_000;

    private final BrokerProcess process;
    private final InetSocketAddress mqtt;
    private final ManagedChannel channel;
    private final UserServiceBlockingStub api;
    private final List<String> secrets = new ArrayList<>();
    private final AtomicLong clients = new AtomicLong();

    UserNode(Path program, Path dataDir) throws IOException {
        process =
                new BrokerProcess(
                        "node",
                        new Launcher(program, Path.of(dataDir + ".log"), "-Xmx1g"),
                        List.of(),
                        dataDir,
                        List.of());
        mqtt = process.address();
        Metadata headers = new Metadata();
        headers.put(
                Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER),
                "Bearer " + Files.readString(dataDir.resolve("admin.token")).strip());
        channel =
                ManagedChannelBuilder.forTarget(process.hostAndPort("admin"))
                        .usePlaintext()
                        .build();
        api =
                UserServiceGrpc.newBlockingStub(channel)
                        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    long pid() {
        return process.pid();
    }

    void importUsers(int count) {
        while (secrets.size() < count) {
            String lines =
                    IntStream.range(secrets.size(), Math.min(count, secrets.size() + IMPORT_BATCH))
                            .mapToObj(i -> "device-" + i + ",devices")
                            .collect(Collectors.joining("\n", "name,groups\n", "\n"));
            ImportUsersResponse done =
                    api.importUsers(
                            ImportUsersRequest.newBuilder()
                                    .setData(ByteString.copyFromUtf8(lines))
                                    .setGenerateSecrets(true)
                                    .build());
            if (done.getFailed() > 0) {
                throw new HarnessException("the import failed: " + done.getErrors(0).getMessage());
            }
            done.getSecretsList().forEach(each -> secrets.add(each.getSecret()));
        }
    }

    /** Times only the addition. The removal keeps the number of users constant. */
    long addAndRemoveUser(SplittableRandom random) {
        String name = "device-" + random.nextInt(secrets.size()) + "-" + clients.incrementAndGet();
        long begin = System.nanoTime();
        api.createUser(PutUserRequest.newBuilder().setName(name).setGenerateSecret(true).build());
        long nanos = System.nanoTime() - begin;
        api.removeUser(RemoveUserRequest.newBuilder().setName(name).build());
        return nanos;
    }

    /** A random user, so that the larger node rarely has it in memory. */
    long connectWithSecret(SplittableRandom random) throws IOException {
        int user = random.nextInt(secrets.size());
        return connect("device-" + user, secrets.get(user).getBytes(UTF_8));
    }

    long connectAnonymously() throws IOException {
        return connect(null, null);
    }

    private long connect(@Nullable String user, byte @Nullable [] password) throws IOException {
        long begin = System.nanoTime();
        Socket socket = new Socket();
        socket.setSoLinger(true, 0); // leaves no port in TIME_WAIT
        try (BlockingClient client =
                new BlockingClient(socket, mqtt, MqttVersion.V5, BlockingClient.DEADLINE)) {
            Connack answer =
                    client.connect(
                            new Connect(
                                    MqttVersion.V5,
                                    "c" + clients.incrementAndGet(),
                                    true,
                                    0,
                                    null,
                                    user,
                                    password,
                                    ConnectProperties.expiringAfter(0)));
            long nanos = System.nanoTime() - begin;
            if (answer.reason().isError()) {
                throw new IOException("the node rejected a CONNECT: " + answer.reason());
            }
            client.send(new Disconnect(ReasonCode.SUCCESS, null));
            var _ = socket.getInputStream().read();
            return nanos;
        }
    }

    long liveHeapBytes() {
        String histogram =
                Commands.run(
                                System.getProperty("java.home") + "/bin/jcmd",
                                String.valueOf(pid()),
                                "GC.class_histogram")
                        .strip();
        return Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1));
    }

    @Override
    public void close() {
        channel.shutdownNow();
        process.close();
    }
}
