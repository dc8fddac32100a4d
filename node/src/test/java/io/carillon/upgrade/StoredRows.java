package io.carillon.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.carillon.auth.ban.Ban;
import io.carillon.cluster.NodeId;
import io.carillon.cluster.ShardId;
import io.carillon.cluster.membership.Roster;
import io.carillon.cluster.ownership.founding.BootstrapCodec;
import io.carillon.cluster.replication.raft.group.GroupConfiguration;
import io.carillon.cluster.replication.raft.store.StoredReplica;
import io.carillon.mqtt.packet.Message;
import io.carillon.record.BroadcastRow;
import io.carillon.record.ChunkRows;
import io.carillon.record.EvictedRow;
import io.carillon.record.EvictedTotals;
import io.carillon.record.FormerFilters;
import io.carillon.record.JobFailures;
import io.carillon.record.LoanRow;
import io.carillon.record.PendingMessage;
import io.carillon.record.PresenceRow;
import io.carillon.record.QueueGap;
import io.carillon.record.Queued;
import io.carillon.record.RefusalRow;
import io.carillon.record.Rows;
import io.carillon.record.RuleOutboxRow;
import io.carillon.record.SessionRow;
import io.carillon.storage.Batch;
import io.carillon.storage.Cursor;
import io.carillon.storage.Space;
import io.carillon.storage.rocks.RocksSettings;
import io.carillon.storage.rocks.RocksStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All rows in the store of a node that is stopped. */
public final class StoredRows implements AutoCloseable {
    /** Matches a column family in the options file that RocksDB writes when it opens. */
    private static final Pattern SPACE = Pattern.compile("\\[CFOptions \"(?!default\")(.+)\"]");

    private final Set<Space> spaces;
    private final RocksStore store;

    /** Opens the store, and adds any spaces that it lacks. */
    public StoredRows(Path dataDir) throws IOException {
        spaces = spaces(dataDir);
        store = RocksStore.open(dataDir, spaces, RocksSettings.DEFAULT);
    }

    private static Set<Space> spaces(Path dataDir) throws IOException {
        try (Stream<Path> files = Files.list(dataDir.resolve("db"))) {
            Path options =
                    files.filter(file -> file.getFileName().toString().startsWith("OPTIONS-"))
                            .max(Path::compareTo)
                            .orElseThrow();
            return SPACE.matcher(Files.readString(options))
                    .results()
                    .map(space -> new Space(space.group(1)))
                    .collect(Collectors.toSet());
        }
    }

    /** Deletes all rows of the space. */
    public void clear(Space space) {
        try (Batch batch = store.newBatch()) {
            try (Cursor cursor = store.cursor(space, new byte[0], new byte[] {-1, -1})) {
                for (boolean more = cursor.seek(new byte[0]); more; more = cursor.next()) {
                    batch.delete(space, cursor.key());
                }
            }
            store.write(batch);
        }
    }

    private interface Visitor {
        void visit(String space, byte[] key, byte[] value);
    }

    private void forEach(Visitor visitor) {
        for (Space space : spaces) {
            try (Cursor cursor = store.cursor(space, new byte[0], new byte[] {-1, -1})) {
                for (boolean more = cursor.seek(new byte[0]); more; more = cursor.next()) {
                    visitor.visit(space.name(), cursor.key(), cursor.value());
                }
            }
        }
    }

    /** The spaces that have no row. */
    Set<String> empty() {
        Set<String> empty = spaces.stream().map(Space::name).collect(Collectors.toSet());
        forEach((space, _, _) -> empty.remove(space));
        return empty;
    }

    /** The spaces that have rows. For a space with several kinds of rows, also each kind. */
    Set<String> kinds() {
        Set<String> kinds = new TreeSet<>();
        forEach((space, key, _) -> kinds.addAll(List.of(space, kind(space, key))));
        return kinds;
    }

    private static String kind(String space, byte[] key) {
        return switch (space) {
            case "node", "cluster", "log" -> space + ": " + text(key, 0).replaceFirst("/.*", "/");
            case "raft" -> space + (key[0] == 0 ? ": of the node, " + key[1] : ": " + key[11]);
            case "inbound" ->
                    space + (isRefusal(key) ? ": refusal" : isNewest(key) ? ": newest number" : "");
            case "counters" -> space + ": " + counterKind(key);
            default -> space;
        };
    }

    /** A shard's voters as far as the node knows. The node must be one of them. */
    GroupConfiguration generation(String node, int shard) {
        StoredReplica replica = StoredReplica.read(store, new NodeId(node), new ShardId(shard));
        return Objects.requireNonNull(replica, () -> node + " has no replica of " + shard)
                .generation();
    }

    /** The payloads of the messages that are withheld from a client, which may be evicted. */
    List<String> withheld(String clientId) {
        Set<Long> sessions = new TreeSet<>();
        read(
                row -> {
                    Object plain = row instanceof EvictedRow evicted ? evicted.session() : row;
                    if (plain instanceof SessionRow session
                            && session.clientId().equals(clientId)) {
                        sessions.add(session.session());
                    }
                });
        List<Queued> entries = new ArrayList<>();
        forEach(
                (space, key, value) -> {
                    // A withheld chunk's position has its top bit set.
                    if (space.equals("queues")
                            && sessions.contains(number(key, 0))
                            && number(key, Long.BYTES) < 0) {
                        entries.addAll(ChunkRows.decode(0, value, this::block));
                    }
                });
        return entries.stream()
                .map(entry -> new String(Objects.requireNonNull(entry.message()).payload(), UTF_8))
                .toList();
    }

    /** The values of the metadata rows whose key ends with that name. */
    List<byte[]> metadata(String table, String name) {
        List<byte[]> values = new ArrayList<>();
        forEach(
                (space, key, value) -> {
                    String text = text(key, 0);
                    if (space.equals("counters") && text.contains(table) && text.endsWith(name)) {
                        values.add(value);
                    }
                });
        return values;
    }

    /** The decoded rows of one type. */
    <T> List<T> all(Class<T> type) {
        List<Object> rows = new ArrayList<>();
        read(rows::add);
        return rows.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** Passes the decoded rows to the reader. */
    void read(Consumer<Object> reader) {
        forEach((space, key, value) -> reader.accept(decode(space, key, value)));
    }

    private Object decode(String space, byte[] key, byte[] value) {
        return switch (space) {
            case "sessions" -> Rows.decodeSession(number(key, 0), value);
            case "subscriptions" -> Rows.decodeSubscriptionRow(text(key, Long.BYTES), value);
            case "queues" ->
                    List.of(
                            ChunkRows.decodeHead(value),
                            ChunkRows.decode(number(key, Long.BYTES), value, this::block));
            case "queue-states" -> ChunkRows.decodeState(value);
            case "messages" -> ChunkRows.decodeBlock(value);
            case "references" -> Rows.decodeNumber(value);
            case "counters" -> decodeCounter(key, value);
            case "inbound" ->
                    isRefusal(key)
                            ? RefusalRow.decode(value)
                            : isNewest(key) ? Rows.decodeNumber(value) : Rows.decodeInbound(value);
            case "origins" -> Rows.decodeOrigin(value);
            case "retained" -> Rows.decodeRetained(value);
            case "retained-totals" -> Rows.decodeTotals(value);
            case "node" -> text(key, 0).startsWith("ban/") ? Ban.parse(value) : value;
            case "cluster" ->
                    switch (text(key, 0)) {
                        case "charter" -> BootstrapCodec.decode(value);
                        case "roster" -> Roster.decode(value);
                        default -> value;
                    };
            // These rows are not decoded as records.
            case "retained-expiries", "log", "raft" -> value;
            default -> throw new AssertionError("say here how rows of " + space + " are read");
        };
    }

    /** The two letters after the shard: see EvictedKeys, FeatureKeys and MetadataLayout. */
    private static String counterKind(byte[] key) {
        return key.length < 4 ? "number" : new String(key, 2, 2, UTF_8);
    }

    private static Object decodeCounter(byte[] key, byte[] value) {
        return switch (counterKind(key)) {
            case "number" -> Rows.decodeNumber(value);
            case "eb", "el" -> BroadcastRow.decode(value);
            case "ec" -> EvictedRow.decode(value);
            case "et" -> EvictedTotals.decode(value);
            case "fd", "fo", "fr" -> PendingMessage.decode(value);
            case "fq" -> RuleOutboxRow.decode(value);
            case "fb" -> LoanRow.decode(value);
            case "fa" -> FormerFilters.decode(value);
            case "fg" -> QueueGap.decode(value);
            case "fj" -> JobFailures.decode(value);
            case "fp" -> PresenceRow.decode(value);
            default -> value;
        };
    }

    private static boolean isRefusal(byte[] key) {
        return key.length == Long.BYTES + Integer.BYTES;
    }

    private List<Message> block(long number) {
        byte[] key = ByteBuffer.allocate(Long.BYTES).putLong(number).array();
        byte[] block = store.get(new Space("messages"), key);
        return block == null ? List.of() : ChunkRows.decodeBlock(block);
    }

    private static long number(byte[] key, int from) {
        return ByteBuffer.wrap(key).getLong(from);
    }

    private static String text(byte[] key, int from) {
        return new String(key, from, key.length - from, UTF_8);
    }

    /** Whether the row holds a session's highest sequence number instead of a message. */
    private static boolean isNewest(byte[] key) {
        return ByteBuffer.wrap(key).getShort(Long.BYTES) == 0;
    }

    @Override
    public void close() {
        store.close();
    }
}
