package io.carillon.sink.postgres;

import io.carillon.config.sink.PostgresConfig;
import io.carillon.sink.api.Position;
import io.carillon.sink.api.RecordRefused;
import io.carillon.sink.api.SinkMessage;
import io.carillon.sink.api.SinkTarget;
import io.carillon.sink.api.TargetSetup;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Writes messages into a table, exactly once. One statement inserts a batch and moves the position,
 * if that is where this writer left it, so a writer that was replaced adds nothing.
 */
public final class PostgresTarget implements SinkTarget {
    private final Transactions database;
    private final PostgresTables tables;
    private final PostgresErrors errors;
    private final TargetSetup setup;
    private BatchInsert insert;
    private Position position;

    private PostgresTarget(Transactions database, PostgresConfig config, TargetSetup setup)
            throws IOException {
        this.database = database;
        this.tables = new PostgresTables(config);
        this.errors = new PostgresErrors(config, setup);
        this.setup = setup;
        try {
            if (tables.isOwn()) {
                createIfMissing(tables.messages(), tables.createMessages());
            }
            this.insert = new BatchInsert(tables, TableLayout.load(database, tables, setup));
            createIfMissing(tables.positions(), tables.createPositions());
            this.position = setup.probeOnly() ? new Position(0, 0) : readPosition();
        } catch (SQLException e) {
            throw new IOException(errors.describe(e), e);
        }
    }

    /** Connects, and creates the tables that are missing. */
    public static PostgresTarget open(PostgresConfig config, TargetSetup setup) throws IOException {
        Transactions database = new Transactions(config, setup);
        try {
            return new PostgresTarget(database, config, setup);
        } catch (IOException | RuntimeException e) {
            database.close();
            throw e;
        }
    }

    /** Checks first, because even IF NOT EXISTS needs the CREATE privilege. */
    private void createIfMissing(String table, String create) throws SQLException {
        if (database.commit("SELECT 1 WHERE to_regclass(?) IS NOT NULL", table).isEmpty()) {
            database.commit("SELECT pg_advisory_xact_lock(hashtext('carillon')); " + create);
        }
    }

    private Position readPosition() throws SQLException {
        String sql =
                """
            INSERT INTO %s (queue, sink, next, checksum) VALUES (?, ?, 0, 0)
            ON CONFLICT (queue) DO UPDATE SET sink = excluded.sink RETURNING next, checksum
            """
                        .formatted(tables.positions());
        List<String> row = database.commit(sql, setup.queueId(), setup.sink()).getFirst();
        return new Position(Long.parseLong(row.get(0)), Long.parseLong(row.get(1)));
    }

    @Override
    public Optional<Position> position() {
        return position.next() == 0 ? Optional.empty() : Optional.of(position);
    }

    @Override
    public boolean isTransactional() {
        return true;
    }

    @Override
    public String write(List<SinkMessage> messages) throws RecordRefused, IOException {
        insert(messages, true);
        position = messages.getLast().position();
        return "INSERT " + messages.size() + " into " + tables.config().table();
    }

    @Override
    public void probe(SinkMessage message) throws RecordRefused, IOException {
        insert(List.of(message), false);
    }

    /** Tries again whenever a failure turns out to follow a change of the table. */
    private void insert(List<SinkMessage> messages, boolean commit)
            throws RecordRefused, IOException {
        while (true) {
            try {
                if (execute(messages, commit)) {
                    return;
                }
                if (!reloadLayout()) {
                    throw new IOException(
                            "the position of this queue in "
                                    + tables.positions()
                                    + " has changed: another node wrote, or the database was restored");
                }
            } catch (RecordRefused e) {
                if (messages.size() > 1 || !reloadLayout()) {
                    throw e;
                }
            }
        }
    }

    private boolean execute(List<SinkMessage> messages, boolean commit)
            throws RecordRefused, IOException {
        Object[] parameters = insert.parameters(messages, setup.queueId(), position);
        try {
            List<List<String>> moved =
                    commit ? database.commit(insert.sql(), parameters) : dryRun(parameters);
            return moved.getFirst().getFirst().equals("1");
        } catch (SQLException e) {
            throw errors.refusal(e, messages, insert.layout());
        }
    }

    /** Without a stored position, the transaction that is rolled back supplies one. */
    private List<List<String>> dryRun(Object[] parameters) throws SQLException {
        if (!setup.probeOnly()) {
            return database.dryRun(insert.sql(), parameters);
        }
        String start =
                "INSERT INTO %s (queue, sink, next, checksum) VALUES (?, ?, 0, 0) ON CONFLICT (queue) DO UPDATE SET next = 0, checksum = 0; "
                        .formatted(tables.positions());
        return database.dryRun(
                start + insert.sql(),
                Stream.concat(Stream.of(setup.queueId(), setup.sink()), Arrays.stream(parameters))
                        .toArray());
    }

    /** True if the table has changed. */
    private boolean reloadLayout() throws IOException {
        TableLayout before = insert.layout();
        try {
            insert = new BatchInsert(tables, TableLayout.load(database, tables, setup));
        } catch (SQLException e) {
            throw new IOException(errors.describe(e), e);
        }
        return !insert.layout().equals(before);
    }

    @Override
    public void close() {
        database.close();
    }
}
