package io.carillon.auth.jwt;

import io.carillon.auth.AuthException;
import io.carillon.auth.remote.RemoteService;
import io.carillon.config.auth.JwtConfig;
import java.nio.file.Path;

/** Validates the files of {@code auth.jwt} without contacting the issuer. */
public final class KeyFiles {
    private KeyFiles() {}

    public static void check(JwtConfig config) throws AuthException {
        if (config.secret().isPresent()) {
            KeyReader.secret(config.secret().get(), TokenKeys.secretBytesMin(config));
        }
        if (config.introspection().isPresent()) {
            ClientSecret.read(config.introspection().get().clientSecretFile());
            new RemoteService(config.introspection().get().service()).close();
        }
        switch (config.keys().orElse(null)) {
            case null -> {}
            case JwtConfig.PublicKeys.File(Path file) -> KeyReader.publicKeys(file);
            case JwtConfig.PublicKeys.Url url -> {
                try (RemoteService service = new RemoteService(url.service())) {
                    var _ = new IssuerDocuments(service, url.tokenFile()).token();
                }
            }
        }
    }
}
