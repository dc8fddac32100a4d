package io.carillon.cluster.ownership.founding;

import io.carillon.cluster.Voter;
import io.carillon.cluster.ownership.NodePlacement;
import io.carillon.cluster.ownership.ShardMap;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The versioned encoding of a {@link BootstrapStatus}, on disk and between nodes. */
public final class BootstrapCodec {
    private static final byte VERSION = 1;

    private BootstrapCodec() {}

    public static byte[] encode(BootstrapStatus status) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(512);
        DataOutputStream out = new DataOutputStream(bytes);
        try {
            out.writeByte(VERSION);
            status.from().writeTo(out);
            out.writeBoolean(status.founded());
            BootstrapRecord bootstrapRecord = status.bootstrapRecord();
            out.writeBoolean(bootstrapRecord != null);
            out.write(bootstrapRecord == null ? new byte[0] : encode(bootstrapRecord));
            if (status.hasData()) {
                out.writeBoolean(true); // older releases stop reading before this field
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e); // a byte array stream does not fail
        }
        return bytes.toByteArray();
    }

    static byte[] encode(BootstrapRecord bootstrapRecord) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(512);
        try {
            write(bootstrapRecord, new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e); // a byte array stream does not fail
        }
        return bytes.toByteArray();
    }

    /**
     * Decodes the result of {@link #encode(BootstrapStatus)}.
     *
     * @throws IllegalArgumentException if it is corrupt, or has an unknown version
     */
    public static BootstrapStatus decode(byte[] bytes) {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        try {
            int version = in.readByte();
            if (version != VERSION) {
                throw new IllegalArgumentException(
                        "bootstrap record has version "
                                + version
                                + "; this release reads "
                                + VERSION);
            }
            Voter from = Voter.readFrom(in);
            boolean founded = in.readBoolean();
            @Nullable BootstrapRecord bootstrapRecord = in.readBoolean() ? readCharter(in) : null;
            boolean hasData = in.available() > 0 && in.readBoolean();
            return new BootstrapStatus(from, bootstrapRecord, founded, hasData);
        } catch (IOException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("truncated or corrupt bootstrap record", e);
        }
    }

    /** Voters are written as indexes into the list of founders. */
    private static void write(BootstrapRecord bootstrapRecord, DataOutputStream out)
            throws IOException {
        out.writeUTF(bootstrapRecord.cluster());
        out.writeByte(bootstrapRecord.replicas());
        int next = 0;
        Map<Voter, Integer> numbers = new HashMap<>();
        out.writeShort(bootstrapRecord.founders().size());
        for (NodePlacement founder : bootstrapRecord.founders()) {
            numbers.putIfAbsent(founder.voter(), next++);
            founder.voter().writeTo(out);
            out.writeUTF(founder.zone());
        }
        out.writeShort(bootstrapRecord.shards());
        for (List<Voter> voters : bootstrapRecord.map().voters()) {
            out.writeByte(voters.size());
            for (Voter voter : voters) {
                out.writeShort(numbers.getOrDefault(voter, -1));
            }
        }
    }

    private static BootstrapRecord readCharter(DataInputStream in) throws IOException {
        String cluster = in.readUTF();
        int replicas = in.readUnsignedByte();
        List<NodePlacement> founders = new ArrayList<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            founders.add(new NodePlacement(Voter.readFrom(in), in.readUTF()));
        }
        List<List<Voter>> map = new ArrayList<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            List<Voter> voters = new ArrayList<>();
            for (int more = in.readUnsignedByte(); more > 0; more--) {
                voters.add(founders.get(in.readUnsignedShort()).voter());
            }
            map.add(voters);
        }
        return new BootstrapRecord(cluster, replicas, founders, new ShardMap(map));
    }
}
