package io.carillon.apps.reconnect;

import io.carillon.compare.Project;
import io.carillon.testing.Commands;
import io.carillon.testing.HarnessException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The client programs of this repository, compiled where necessary. */
final class Libraries {
    private final Path sources;
    private final Path nodeModules;
    private final Path work;

    Libraries(Project project, Path work) {
        sources = project.benchmarks().resolve("src/main/clients");
        nodeModules = project.benchmarks().resolve("../node/src/test/browser/node_modules");
        this.work = work;
    }

    List<ClientProgram> prepare() {
        return List.of(
                mqttJs(),
                pahoPython(),
                pahoC(),
                java("Paho Java", "paho"),
                java("HiveMQ", "hivemq"));
    }

    private ClientProgram mqttJs() {
        if (!Files.isDirectory(nodeModules.resolve("mqtt"))) {
            throw new HarnessException("MQTT.js is missing; run .ci/install");
        }
        return new ClientProgram(
                "MQTT.js",
                ClientProgram.ALL,
                List.of("env", "NODE_PATH=" + nodeModules, "node", source("mqttjs.js")));
    }

    private ClientProgram pahoPython() {
        return new ClientProgram(
                "Paho Python",
                ClientProgram.ALL,
                List.of("/usr/bin/python3", source("paho_client.py")));
    }

    private ClientProgram pahoC() {
        String program = work.resolve("paho-c").toString();
        String failure =
                Commands.attempt("cc", "-o", program, source("paho_client.c"), "-lpaho-mqtt3a");
        if (!failure.isEmpty()) {
            throw new HarnessException(failure + "\nPaho C needs gcc and libpaho-mqtt-dev");
        }
        return new ClientProgram("Paho C", ClientProgram.TCP, List.of(program));
    }

    private static ClientProgram java(String name, String library) {
        return new ClientProgram(
                name,
                ClientProgram.TCP,
                List.of(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        JavaClientMain.class.getName(),
                        library));
    }

    private String source(String name) {
        return sources.resolve(name).toString();
    }
}
