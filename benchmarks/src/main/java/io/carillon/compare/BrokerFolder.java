package io.carillon.compare;

import io.carillon.testing.Directories;
import io.carillon.testing.FreePorts;
import io.carillon.testing.HarnessException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The empty working folder of one broker, with its configuration and free ports. */
record BrokerFolder(Path path, int port, int tlsPort) {

    /** Creates an empty directory, and deletes what an earlier run left. */
    static BrokerFolder make(Path path) {
        try {
            Directories.delete(path);
            Files.createDirectories(path);
            return new BrokerFolder(path, FreePorts.next(), FreePorts.next());
        } catch (IOException e) {
            throw new HarnessException("the folder " + path + " cannot be made: " + e, e);
        }
    }

    /** Writes a file of configuration; {@code PORT} and {@code TLS_PORT} in it are filled in. */
    void write(String name, String text) {
        try {
            Files.writeString(
                    path.resolve(name),
                    text.replace("TLS_PORT", Integer.toString(tlsPort))
                            .replace("PORT", Integer.toString(port)));
        } catch (IOException e) {
            throw new HarnessException(path.resolve(name) + " cannot be written: " + e, e);
        }
    }
}
