package io.carillon.node.training;

import io.carillon.pem.GeneratedCertificates;
import io.carillon.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Generates the training's certificates in another JVM. If a cached class needed Bouncy Castle to
 * be linked, every start would verify its signed jars.
 */
public final class TrainingCertificates {
    private TrainingCertificates() {}

    /** Writes {@code ca.pem}, {@code node.pem} and {@code node.key}. */
    public static void write(Path directory) throws IOException, InterruptedException {
        Path log = directory.resolve("certificates.log");
        if (ChildJvm.start(directory, log, "io.carillon.node.training.TrainingCertificates")
                        .waitFor()
                != 0) {
            throw new IOException("cannot generate certificates: " + TextFile.read(log));
        }
    }

    public static void main(String[] arguments) throws IOException {
        GeneratedCertificates generated = GeneratedCertificates.forHosts(List.of("127.0.0.1"));
        Files.writeString(Path.of("ca.pem"), generated.ca());
        Files.writeString(Path.of("node.pem"), generated.certificate());
        Files.writeString(Path.of("node.key"), generated.key());
    }
}
