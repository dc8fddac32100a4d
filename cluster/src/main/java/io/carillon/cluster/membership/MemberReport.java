package io.carillon.cluster.membership;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.carillon.cluster.NodeId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * What nodes of different Hazelcast clusters exchange. Later releases may only append fields.
 *
 * @param clockMillis the sender's machine time
 * @param listed the sender's Hazelcast cluster, with link addresses
 * @param reached the nodes with which the sender exchanges reports in both directions
 */
record MemberReport(
        String cluster,
        MemberCard card,
        long clockMillis,
        Map<NodeId, HostPort> listed,
        Map<NodeId, HostPort> reached) {

    byte[] encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            writeText(out, cluster);
            writeMap(out, card.attributes());
            out.writeLong(clockMillis);
            writeMap(out, listed);
            writeMap(out, reached);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    static MemberReport decode(byte[] bytes) throws IOException {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            return new MemberReport(
                    readText(in),
                    MemberCard.of(readMap(in, key -> key, value -> value)),
                    in.readLong(),
                    readMap(in, NodeId::new, HostPort::parse),
                    readMap(in, NodeId::new, HostPort::parse));
        } catch (IllegalArgumentException e) {
            throw new IOException("malformed member report", e);
        }
    }

    private static void writeMap(DataOutputStream out, Map<?, ?> map) throws IOException {
        out.writeShort(map.size());
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            writeText(out, entry.getKey().toString());
            writeText(out, entry.getValue().toString());
        }
    }

    private static <K, V> Map<K, V> readMap(
            DataInputStream in, Function<String, K> key, Function<String, V> value)
            throws IOException {
        Map<K, V> map = new HashMap<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            map.put(key.apply(readText(in)), value.apply(readText(in)));
        }
        return map;
    }

    private static void writeText(DataOutputStream out, String text) throws IOException {
        byte[] bytes = text.getBytes(UTF_8);
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static String readText(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > in.available()) {
            throw new IOException("truncated member report");
        }
        return new String(in.readNBytes(length), UTF_8);
    }
}
