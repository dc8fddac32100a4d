package io.carillon.sink.postgres;

import io.carillon.config.sink.Field;
import io.carillon.config.sink.Template;
import io.carillon.sink.api.RecordRefused;
import io.carillon.sink.api.SinkMessage;
import io.carillon.sink.api.TargetSetup;
import io.carillon.sink.api.Templates;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A column that a template fills.
 *
 * @param type as SQL names it, without a length: a cast to that would cut values silently
 */
record Column(String name, String type, Template template) {
    private static final String CATALOG =
            """
            SELECT attname, format_type(atttypid, -1),
                   attnotnull AND NOT atthasdef AND attidentity = '' AND attgenerated = ''
            FROM pg_attribute WHERE attrelid = to_regclass(?) AND attnum > 0 AND NOT attisdropped
            ORDER BY attnum
            """;

    /**
     * The columns of a sink, as the database has them.
     *
     * @throws IOException if table and configuration don't fit
     */
    static List<Column> of(Connection connection, PostgresTables tables, TargetSetup setup)
            throws SQLException, IOException {
        Map<String, String> types = new LinkedHashMap<>();
        Set<String> unfilled = new LinkedHashSet<>();
        try (PreparedStatement query = connection.prepareStatement(CATALOG)) {
            query.setString(1, tables.messages());
            ResultSet rows = query.executeQuery();
            while (rows.next()) {
                types.put(rows.getString(1), rows.getString(2));
                if (rows.getBoolean(3)) {
                    unfilled.add(rows.getString(1));
                }
            }
        }
        String table = tables.config().table();
        if (types.isEmpty()) {
            throw new IOException(
                    "there is no table %s; make it, or mend %s"
                            .formatted(table, setup.key("postgres.table")));
        }
        List<Column> columns = new ArrayList<>();
        for (Map.Entry<String, Template> each : tables.columns().entrySet()) {
            String type = types.get(each.getKey());
            if (type == null) {
                String origin =
                        tables.isOwn()
                                ? ""
                                : tables.config().columnsOrigin().of(each.getKey()) + ": ";
                throw new IOException(
                        "%stable %s has no column %s, only %s; add it, or mend %s"
                                .formatted(
                                        origin,
                                        table,
                                        each.getKey(),
                                        String.join(", ", types.keySet()),
                                        setup.key("postgres.columns")));
            }
            columns.add(new Column(each.getKey(), type, each.getValue()));
            unfilled.remove(each.getKey());
        }
        if (!unfilled.isEmpty()) { // each message would be refused for good
            throw new IOException(
                    "table %s needs a value for %s; add it to %s, or give the column a default"
                            .formatted(
                                    table,
                                    String.join(", ", unfilled),
                                    setup.key("postgres.columns")));
        }
        return columns;
    }

    /** The type in which its values travel. */
    String parameterType() {
        return type.equals("bytea") ? "bytea" : "text";
    }

    /** Its values for a batch. */
    @Nullable Object[] values(List<SinkMessage> messages) throws RecordRefused {
        boolean binary = type.equals("bytea");
        @Nullable Object[] values =
                binary ? new byte[messages.size()][] : new String[messages.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = binary ? Templates.bytes(template, messages.get(i)) : text(messages.get(i));
        }
        return values;
    }

    private @Nullable String text(SinkMessage message) throws RecordRefused {
        String text = Templates.body(template, message);
        Field only = template.onlyField();
        if (text != null
                && only != null
                && (type.equals("json") || type.equals("jsonb"))
                && only.kind() != Field.Kind.PAYLOAD) {
            text = Templates.json(template, message); // a string in its quotes
        }
        if (text != null && text.indexOf('\0') >= 0) {
            throw new RecordRefused(
                    "the value for column "
                            + name
                            + " holds U+0000, which PostgreSQL takes as bytea only",
                    message);
        }
        return text;
    }
}
