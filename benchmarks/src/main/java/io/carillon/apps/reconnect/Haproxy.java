package io.carillon.apps.reconnect;

import io.carillon.compare.Project;
import io.carillon.testing.HarnessException;
import io.carillon.testing.InstalledProgram;
import io.carillon.testing.ManagedProcess;
import io.carillon.testing.cluster.ClusterNode;
import io.carillon.testing.cluster.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** HAProxy with the manual's configuration, once for MQTT and once for WebSocket. */
final class Haproxy implements AutoCloseable {
    /** Not the manual's 8883, for which mosquitto_pub turns on TLS. */
    static final int MQTT_PORT = 1884;

    static final int WEBSOCKET_PORT = 8084;

    private static final Pattern BLOCK = Pattern.compile("```haproxy\n(.*?)```", Pattern.DOTALL);

    private final String host = Loopback.host().address();
    private final ManagedProcess process;

    Haproxy(Project project, Path work, List<ClusterNode> nodes) throws IOException {
        Path page = project.benchmarks().resolve("../node/docs/cluster.md");
        Matcher block = BLOCK.matcher(Files.readString(page));
        if (!block.find()) {
            throw new HarnessException(page + " has no HAProxy configuration");
        }
        String mqtt =
                block.group(1).replace("10.0.0.10:", host + ":").replace(":8883", ":" + MQTT_PORT);
        for (int i = 0; i < nodes.size(); i++) {
            mqtt = mqtt.replace("10.0.0." + (i + 1) + ":", nodes.get(i).host().address() + ":");
        }
        String webSocket =
                mqtt.replace("listen ", "listen web-")
                        .replace(":" + MQTT_PORT, ":" + WEBSOCKET_PORT);
        Path file = Files.writeString(work.resolve("haproxy.cfg"), mqtt + webSocket);
        Path program =
                InstalledProgram.search("haproxy")
                        .orElseThrow(() -> new HarnessException("haproxy is not installed"));
        process =
                new ManagedProcess(
                        "HAProxy",
                        new ProcessBuilder(
                                program.toString(), "-db", "-n", "1000", "-f", file.toString()),
                        work.resolve("haproxy.log"));
    }

    String host() {
        return host;
    }

    void await(String what, BooleanSupplier condition) {
        process.await(what, condition);
    }

    @Override
    public void close() {
        process.close();
    }
}
