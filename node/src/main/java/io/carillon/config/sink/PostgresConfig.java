package io.carillon.config.sink;

import io.carillon.config.schema.Key;
import io.carillon.config.schema.KeyGroup;
import io.carillon.config.schema.Mapping;
import io.carillon.config.schema.Origin;
import io.carillon.config.schema.Types;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A table of PostgreSQL.
 *
 * @param table its name, with its schema or without
 * @param columns their templates by their names; empty for the table of our own
 * @param columnsOrigin where these are given
 */
public record PostgresConfig(
        URI url, String table, Map<String, Template> columns, Origin columnsOrigin)
        implements TargetConfig {
    static final KeyGroup KEYS = new KeyGroup();

    private static final String EXAMPLE = "postgresql://carillon@localhost:5432/iot";

    private static final Key<URI> URL =
            KEYS.optional(
                    "sinks.*.postgres.url",
                    new TargetUrl(List.of("postgresql", "postgres"), EXAMPLE),
                    EXAMPLE,
                    "The database; options of PostgreSQL's JDBC driver may follow a ?");

    private static final Key<String> TABLE =
            KEYS.of(
                    "sinks.*.postgres.table",
                    Types.text(
                            Pattern.compile("([^.\\p{Cntrl}]{1,63}\\.)?[^.\\p{Cntrl}]{1,63}"),
                            "TABLE or SCHEMA.TABLE"),
                    "mqtt_messages",
                    "The table; without columns it is made if it isn't there");

    private static final Key<Map<String, Template>> COLUMNS =
            KEYS.optional(
                    "sinks.*.postgres.columns",
                    new Mapping<>(
                            Pattern.compile("\\P{Cntrl}{1,63}"),
                            "the name of a column",
                            Template.BODY),
                    "time=${time}, celsius=${payload.temperature}",
                    "Templates by the columns of a table of yours");

    static Optional<TargetConfig> from(SinkValues sink) {
        return sink.require(URL)
                .map(
                        url ->
                                new PostgresConfig(
                                        url,
                                        sink.get(TABLE),
                                        sink.entries(COLUMNS),
                                        sink.origin(COLUMNS)));
    }

    @Override
    public String kind() {
        return "postgres";
    }

    @Override
    public String address() {
        return url.getRawAuthority() + url.getRawPath() + ", table " + table;
    }
}
