package io.carillon.compare;

import io.carillon.nodes.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** The empty working folder of one broker, with its configuration and free ports. */
record BrokerFolder(Path path, int port, int tlsPort) {

    /** Makes the folder afresh; what an earlier run left there goes. */
    static BrokerFolder make(Path path) throws CompareException {
        try {
            clear(path);
            Files.createDirectories(path);
            return new BrokerFolder(path, FreePorts.next(), FreePorts.next());
        } catch (IOException e) {
            throw new CompareException("the folder " + path + " cannot be made: " + e, e);
        }
    }

    /** Writes a file of configuration; {@code PORT} and {@code TLS_PORT} in it are filled in. */
    void write(String name, String text) throws CompareException {
        try {
            Files.writeString(
                    path.resolve(name),
                    text.replace("TLS_PORT", Integer.toString(tlsPort))
                            .replace("PORT", Integer.toString(port)));
        } catch (IOException e) {
            throw new CompareException(path.resolve(name) + " cannot be written: " + e, e);
        }
    }

    static void clear(Path path) throws IOException {
        if (Files.isDirectory(path)) {
            try (Stream<Path> all = Files.walk(path)) {
                for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(each);
                }
            }
        }
    }
}
