package io.carillon.config.sink;

import io.carillon.config.remote.RemoteTlsConfig;
import java.nio.file.Path;
import java.util.Optional;

/**
 * How a sink proves itself to its target.
 *
 * @param password given in the configuration or the environment; never with a file
 */
public record SinkLogin(
        Optional<String> user,
        Optional<String> password,
        Optional<Path> passwordFile,
        Optional<RemoteTlsConfig> tls) {

    public boolean hasPassword() {
        return password.isPresent() || passwordFile.isPresent();
    }

    @Override
    public String toString() {
        return user.orElse("nobody"); // without the password
    }
}
