package io.carillon.api.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.api.v1.AccessImpact;
import io.carillon.api.v1.GetUserRequest;
import io.carillon.api.v1.PutUserRequest;
import io.carillon.api.v1.PutUserResponse;
import io.carillon.api.v1.User;
import io.carillon.api.v1.UserServiceGrpc.UserServiceImplBase;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands against a node that lacks the calls added after release 5675f2ef. */
@Tag("slow")
final class OlderNodeTest {
    @TempDir Path directory;

    private static final class Users extends UserServiceImplBase {
        @Override
        public void getUser(GetUserRequest request, StreamObserver<User> caller) {
            caller.onNext(User.newBuilder().setName(request.getName()).build());
            caller.onCompleted();
        }

        @Override
        public void putUser(PutUserRequest request, StreamObserver<PutUserResponse> caller) {
            if (request.getPasswordHashesCount() > 0) {
                caller.onError(Status.INVALID_ARGUMENT.withDescription("bad hash").asException());
                return;
            }
            caller.onNext(
                    PutUserResponse.newBuilder()
                            .setChanged(true)
                            .setImpact(AccessImpact.newBuilder().setClients(2))
                            .build());
            caller.onCompleted();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "apply -f FILE, --keep-backlog",
        "bridge update up, --keep-backlog",
        "sink test history, --roll-back",
        "user remove ann, --dry-run"
    })
    void aSafetyOptionIsNeverIgnored(String command, String option) throws IOException {
        String output = run(command + " " + option, "users: {}");
        assertTrue(
                output.startsWith("1 ") && output.contains("does not support " + option), output);
    }

    @Test
    void aPlanShowsLostAccessAndPasswords() throws IOException {
        String output =
                run(
                        "apply -f FILE --dry-run",
                        "users: {ann: {password: new}, ben: {disabled: true}, cy: {disabled: true}}");
        assertTrue(output.contains("users.ann (password)"), output);
        assertTrue(output.contains("would lose access: 4"), output);
    }

    @Test
    void everyInvalidUserIsNamed() throws IOException {
        String output =
                run(
                        "apply -f FILE",
                        "users: {ann: {passwordHashes: [x]}, ben: {passwordHashes: [y]}}");
        assertTrue(output.contains("users.ann: bad hash\n  users.ben: bad hash"), output);
    }

    /** Returns the exit code and the output. */
    private String run(String command, String manifest) throws IOException {
        Path file = Files.writeString(directory.resolve("broker.yaml"), manifest);
        Server server =
                NettyServerBuilder.forAddress(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                                InsecureServerCredentials.create())
                        .addService(new Users())
                        .build()
                        .start();
        try {
            StringWriter output = new StringWriter();
            PrintWriter writer = new PrintWriter(output, true);
            String[] arguments =
                    Pattern.compile(" ")
                            .splitAsStream(command + " -a 127.0.0.1:" + server.getPort())
                            .map(each -> each.replace("FILE", file.toString()))
                            .toArray(String[]::new);
            int code = Main.run(Map.of("CARILLONCTL_TOKEN", "token"), writer, writer, arguments);
            return code + " " + output;
        } finally {
            server.shutdownNow();
        }
    }
}
