package io.carillon.node.training;

import io.carillon.api.cli.Main;
import io.carillon.auth.password.NewPassword;
import io.carillon.text.TextFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the training fleet in a JVM of its own. The classes of the clients would enlarge the cache
 * of the broker.
 */
public record FleetProcess(
        Path ca, int adminPort, List<Integer> tcpPorts, List<Integer> tlsPorts, Duration traffic) {
    private static final Duration GRACE = Duration.ofSeconds(90);

    /** Returns its report. A failure is only reported, because the cached classes still help. */
    public String run(Path directory) throws IOException, InterruptedException {
        Path log = directory.resolve("fleet.log");
        Process process =
                ChildJvm.start(
                        directory,
                        log,
                        "io.carillon.node.training.FleetProcess",
                        ca.toAbsolutePath().toString(),
                        Integer.toString(adminPort),
                        join(tcpPorts),
                        join(tlsPorts),
                        traffic.toString());
        try {
            boolean complete = process.waitFor(traffic.plus(GRACE)) && process.exitValue() == 0;
            return TextFile.read(log)
                    + (complete
                            ? "training is complete"
                            : "training is incomplete, so nodes warm up more slowly; repeat --make-aot on an idle machine");
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        new FleetProcess(
                        Path.of(arguments[0]),
                        Integer.parseInt(arguments[1]),
                        split(arguments[2]),
                        split(arguments[3]),
                        Duration.parse(arguments[4]))
                .generateTraffic();
    }

    /** Generates anonymous and secured traffic, so that the cache has the classes of both. */
    private void generateTraffic() throws IOException, GeneralSecurityException {
        Endpoints endpoints = new Endpoints(tcpPorts, tlsPorts, ca);
        System.out.println(new Fleet("open", endpoints, null).run(traffic.dividedBy(2)));
        System.out.println(new Fleet("secured", endpoints, secure()).run(traffic.dividedBy(2)));
    }

    /** Stores users and rules, and returns the secret of all users. */
    private String secure() throws IOException {
        NewPassword password = NewPassword.generate();
        String hash = password.hash(false, Optional.empty()).getFirst();
        List<String> users = new ArrayList<>(List.of("name,groups,password_hash"));
        users.add(Fleet.BACKEND_USER + ",backends," + hash);
        for (int i = 0; i < Fleet.USERS; i++) {
            users.add(Fleet.user(i) + ",devices," + hash);
        }
        Files.write(Path.of("users.csv"), users);
        carillonctl("user import users.csv --yes");
        carillonctl("access set --anonymous deny --default deny --yes");
        carillonctl("acl allow all +/dev/%u/# +/all --group devices");
        carillonctl("acl allow all +/dev/# --group backends");
        return password.secret();
    }

    private void carillonctl(String command) throws IOException {
        StringWriter output = new StringWriter();
        PrintWriter out = new PrintWriter(output);
        String line = "--address=127.0.0.1:" + adminPort + " --timeout=60 " + command;
        if (Main.run(Map.of(), out, out, line.split(" ")) != 0) {
            throw new IOException("carillonctl " + command + " failed: " + output);
        }
    }

    private static String join(List<Integer> ports) {
        return ports.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    private static List<Integer> split(String ports) {
        return Stream.of(ports.split(",")).map(Integer::valueOf).toList();
    }
}
