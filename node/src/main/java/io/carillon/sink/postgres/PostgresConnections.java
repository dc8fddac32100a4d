package io.carillon.sink.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.carillon.config.sink.PostgresConfig;
import io.carillon.sink.api.TargetSetup;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Properties;
import org.postgresql.Driver;

/** Opens connections to PostgreSQL, and puts its errors into words. */
final class PostgresConnections {
    private PostgresConnections() {}

    static Connection open(PostgresConfig config, TargetSetup setup) throws IOException {
        URI url = config.url();
        String authority = url.getRawAuthority();
        int at = authority.lastIndexOf('@');
        String seconds = Long.toString(Math.ceilDiv(setup.timeoutMillis(), 1_000));
        Properties settings = new Properties();
        settings.setProperty("ApplicationName", "carillon " + setup.sink());
        settings.setProperty("connectTimeout", seconds);
        settings.setProperty("socketTimeout", seconds);
        settings.setProperty("logServerErrorDetail", "false"); // it would quote the rows
        if (at >= 0) {
            settings.setProperty(
                    "user",
                    URLDecoder.decode(authority.substring(0, at).replace("+", "%2B"), UTF_8));
        }
        setup.login().user().ifPresent(user -> settings.setProperty("user", user));
        setup.password().ifPresent(password -> settings.setProperty("password", password));
        setup.login().tls().ifPresent(tls -> PostgresTls.configure(tls, settings));
        String path = url.getRawPath().isEmpty() ? "/" : url.getRawPath();
        String jdbc =
                "jdbc:postgresql://"
                        + authority.substring(at + 1)
                        + path
                        + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery());
        try {
            return Objects.requireNonNull(
                    new Driver().connect(jdbc, settings), "a URL of PostgreSQL");
        } catch (SQLException e) {
            throw failure(config, setup, e);
        }
    }

    static IOException failure(PostgresConfig config, TargetSetup setup, SQLException cause) {
        String advice =
                switch (String.valueOf(cause.getSQLState())) {
                    case "28000", "28P01" -> "; check " + setup.key("user") + " and its password";
                    case "3D000" -> "; make it, or mend " + setup.key("postgres.url");
                    case "42501" ->
                            "; grant the right, or make the tables by: carillonctl sink schema "
                                    + setup.sink();
                    default -> "";
                };
        return new IOException(
                "PostgreSQL at "
                        + config.url().getRawAuthority()
                        + ": "
                        + TargetSetup.reason(cause)
                        + advice,
                cause);
    }
}
