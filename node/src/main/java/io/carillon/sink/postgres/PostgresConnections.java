package io.carillon.sink.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.carillon.config.schema.Masking;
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

/** Opens connections to PostgreSQL. */
final class PostgresConnections {
    /** Lets the server's statement timeout fire first, which leaves no doubt about the outcome. */
    private static final int SOCKET_GRACE_SECONDS = 2;

    private PostgresConnections() {}

    static Connection open(PostgresConfig config, TargetSetup setup) throws IOException {
        URI url = config.url();
        String authority = url.getRawAuthority();
        int at = authority.lastIndexOf('@');
        long seconds = Math.ceilDiv(setup.timeoutMillis(), 1_000);
        Properties settings = new Properties();
        settings.setProperty("ApplicationName", "carillon " + setup.sink());
        settings.setProperty("connectTimeout", Long.toString(seconds));
        settings.setProperty("socketTimeout", Long.toString(seconds + SOCKET_GRACE_SECONDS));
        settings.setProperty("tcpKeepAlive", "true");
        if (authority.indexOf(',', at) >= 0) {
            settings.setProperty("targetServerType", "primary");
            settings.setProperty(
                    "hostRecheckSeconds", "0"); // cached roles are wrong after a failover
        }
        settings.setProperty("logServerErrorDetail", "false"); // it would quote the rows
        if (at >= 0) {
            settings.setProperty(
                    "user",
                    URLDecoder.decode(authority.substring(0, at).replace("+", "%2B"), UTF_8));
        }
        if (setup.login().isolated()) {
            isolate(settings);
        }
        setup.login().user().ifPresent(user -> settings.setProperty("user", user));
        setup.password().ifPresent(password -> settings.setProperty("password", password));
        setup.login().tls().ifPresent(tls -> PostgresTls.configure(tls, settings));
        String path = url.getRawPath().isEmpty() ? "/" : url.getRawPath();
        // Behind a transaction pooler, a named prepared statement may be another client's. The last
        // value of an option wins, so the URL cannot turn them on again.
        String options =
                (url.getRawQuery() == null ? "" : url.getRawQuery() + "&") + "prepareThreshold=0";
        String address = "jdbc:postgresql://" + authority.substring(at + 1) + path;
        // The driver logs a URL that it cannot parse, so it first gets one without the options.
        if (Driver.parseURL(address, settings) == null) {
            throw new IOException(
                    setup.key("postgres.url") + " has an invalid port or database name");
        }
        String jdbc = address + "?" + options;
        try {
            return Objects.requireNonNull(
                    new Driver().connect(jdbc, settings), "a URL of PostgreSQL");
        } catch (SQLException e) {
            throw new IOException(
                    new PostgresErrors(config, setup).describe(e).replace(options, Masking.MASK),
                    e);
        }
    }

    /** By default the driver uses ~/.pgpass, the keys in ~/.postgresql and Kerberos tickets. */
    private static void isolate(Properties settings) {
        settings.setProperty("password", "");
        settings.setProperty(
                "sslfactory",
                "org.postgresql.ssl.NonValidatingFactory"); // as for sslmode=prefer; tls.* replaces
        // it
        settings.setProperty("gssEncMode", "disable");
        settings.setProperty("jaasLogin", "false");
    }
}
