package io.carillon.node;

import io.carillon.auth.AuthException;
import io.carillon.auth.password.HashPool;
import io.carillon.auth.postgres.PostgresBackend;
import io.carillon.auth.source.AuthSource;
import io.carillon.auth.source.SourceBackend;
import io.carillon.auth.source.SourceChain;
import io.carillon.auth.webhook.HttpBackend;
import io.carillon.config.CarillonConfig;
import io.carillon.config.auth.HttpSourceConfig;
import io.carillon.config.auth.PostgresSourceConfig;
import io.carillon.config.auth.SourceConfig;
import io.carillon.config.auth.SourceKeys;
import io.carillon.node.environment.Environment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Opens the configured services and databases of users and rules. */
final class AuthSources {
    private AuthSources() {}

    static SourceChain open(
            CarillonConfig config, Environment environment, HashPool hashing, ShutdownStack parts)
            throws AuthException {
        List<AuthSource> sources = new ArrayList<>();
        for (SourceConfig each : config.auth().sources()) {
            Optional<SourceBackend> model = environment.authBackend(each.name());
            SourceBackend backend = model.isPresent() ? model.get() : connect(each, hashing);
            sources.add(
                    new AuthSource(
                            each,
                            parts.add(each.path(), backend),
                            environment::nanoTime,
                            environment.background()));
        }
        return new SourceChain(sources, config.find(SourceKeys.ACL_ORDER).orElse(List.of()));
    }

    private static SourceBackend connect(SourceConfig source, HashPool hashing)
            throws AuthException {
        if (source.backend() instanceof HttpSourceConfig http) {
            return new HttpBackend(source, http);
        }
        return new PostgresBackend(source, (PostgresSourceConfig) source.backend(), hashing);
    }
}
