package io.carillon.sink.postgres;

import io.carillon.config.sink.PostgresConfig;
import io.carillon.sink.api.Position;
import io.carillon.sink.api.RecordRefused;
import io.carillon.sink.api.SinkMessage;
import io.carillon.sink.api.SinkTarget;
import io.carillon.sink.api.TargetSetup;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes messages into a table, exactly once. One statement inserts a batch and moves the position,
 * if that is where this writer left it. So no transaction is ever open while the network decides,
 * and a writer that was replaced adds nothing.
 */
public final class PostgresTarget implements SinkTarget {
    /** The SQLSTATEs that are about a row: data, constraints, limits, and a trigger's exception. */
    private static final Pattern ABOUT_A_ROW = Pattern.compile("2[123]...|54000|P0001");

    private static final int POSITION_PARAMETERS = 5;

    private final Connection connection;
    private final PostgresTables tables;
    private final TargetSetup setup;
    private final List<Column> columns;
    private final PreparedStatement write;
    private Position position;

    private PostgresTarget(Connection connection, PostgresTables tables, TargetSetup setup)
            throws SQLException, IOException {
        this.connection = connection;
        this.tables = tables;
        this.setup = setup;
        if (tables.isOwn()) {
            makeIfMissing(tables.messages(), tables.createMessages());
        }
        this.columns = Column.of(connection, tables, setup);
        makeIfMissing(tables.positions(), tables.createPositions());
        this.position = readPosition();
        this.write = connection.prepareStatement(statement());
    }

    /** Connects, and makes the tables that are missing. */
    public static PostgresTarget open(PostgresConfig config, TargetSetup setup) throws IOException {
        Connection connection = PostgresConnections.open(config, setup);
        try {
            return new PostgresTarget(connection, new PostgresTables(config), setup);
        } catch (SQLException e) {
            close(connection);
            throw PostgresConnections.failure(config, setup, e);
        } catch (IOException | RuntimeException e) {
            close(connection);
            throw e;
        }
    }

    /** Asks first: who may not make tables may not even try. */
    private void makeIfMissing(String table, String create) throws SQLException {
        try (PreparedStatement query =
                        connection.prepareStatement("SELECT to_regclass(?) IS NULL");
                Statement statement = connection.createStatement()) {
            query.setString(1, table);
            ResultSet missing = query.executeQuery();
            if (missing.next() && missing.getBoolean(1)) {
                statement.execute("SELECT pg_advisory_xact_lock(hashtext('carillon')); " + create);
            }
        }
    }

    private Position readPosition() throws SQLException {
        String sql =
                """
            INSERT INTO %s (queue, sink, next, checksum) VALUES (?, ?, 0, 0)
            ON CONFLICT (queue) DO UPDATE SET sink = excluded.sink RETURNING next, checksum
            """
                        .formatted(tables.positions());
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            query.setString(1, setup.queueId());
            query.setString(2, setup.sink());
            ResultSet row = query.executeQuery();
            row.next();
            return new Position(row.getLong(1), row.getLong(2));
        }
    }

    private String statement() {
        Function<Column, String> name = column -> PostgresTables.quoted(column.name());
        return """
            WITH moved AS (
              UPDATE %s SET next = ?, checksum = ? WHERE queue = ? AND next = ? AND checksum = ? RETURNING 1
            ), added AS (
              INSERT INTO %s (%s) SELECT %s FROM unnest(%s) AS batch (%s) WHERE EXISTS (SELECT FROM moved)
            )
            SELECT count(*) FROM moved
            """
                .formatted(
                        tables.positions(),
                        tables.messages(),
                        listed(name),
                        listed(column -> "batch." + name.apply(column) + "::" + column.type()),
                        listed(column -> "?::" + column.parameterType() + "[]"),
                        listed(name));
    }

    private String listed(Function<Column, String> word) {
        return columns.stream().map(word).collect(Collectors.joining(", "));
    }

    @Override
    public Optional<Position> position() {
        return position.next() == 0 ? Optional.empty() : Optional.of(position);
    }

    @Override
    public String write(List<SinkMessage> messages) throws RecordRefused, IOException {
        Position next = messages.getLast().position();
        try {
            bind(messages, next);
            try (ResultSet moved = write.executeQuery()) {
                if (!moved.next() || moved.getLong(1) != 1) {
                    throw new IOException(
                            "another node has moved the position of this queue in "
                                    + tables.positions());
                }
            }
        } catch (SQLException e) {
            if (ABOUT_A_ROW.matcher(String.valueOf(e.getSQLState())).matches()) {
                throw new RecordRefused(TargetSetup.reason(e), null);
            }
            throw PostgresConnections.failure(tables.config(), setup, e);
        }
        position = next;
        return "INSERT " + messages.size() + " into " + tables.config().table();
    }

    private void bind(List<SinkMessage> messages, Position next)
            throws SQLException, RecordRefused {
        write.setLong(1, next.next());
        write.setLong(2, next.checksum());
        write.setString(3, setup.queueId());
        write.setLong(4, position.next());
        write.setLong(5, position.checksum());
        for (int i = 0; i < columns.size(); i++) {
            Column column = columns.get(i);
            write.setArray(
                    POSITION_PARAMETERS + 1 + i,
                    connection.createArrayOf(column.parameterType(), column.values(messages)));
        }
    }

    @Override
    public void close() {
        close(connection);
    }

    private static void close(Connection connection) {
        try {
            connection.close();
        } catch (SQLException e) {
            // It is broken already.
        }
    }
}
