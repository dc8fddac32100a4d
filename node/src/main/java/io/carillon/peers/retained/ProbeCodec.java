package io.carillon.peers.retained;

import io.carillon.bytes.FieldReader;
import io.carillon.bytes.FieldWriter;
import io.carillon.shard.retained.RetainedLocator;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/** The wire format of retained prefix probes. Decoding throws {@link IllegalArgumentException}. */
public final class ProbeCodec {
    private ProbeCodec() {}

    public static byte[] encodeRequest(long[] prefixes) {
        FieldWriter out =
                new FieldWriter(16 + Long.BYTES * prefixes.length).putNumber(prefixes.length);
        Arrays.stream(prefixes).forEach(out::putLong);
        return out.toBytes();
    }

    public static long[] decodeRequest(byte[] bytes) {
        FieldReader in = reader(bytes);
        long[] prefixes = new long[in.getInt(0, RetainedLocator.BATCH_MAX)];
        Arrays.setAll(prefixes, _ -> in.getLong());
        return prefixes;
    }

    public static byte[] encodeResponse(Map<Integer, BitSet> hits) {
        FieldWriter out = new FieldWriter(16 + 4 * hits.size()).putNumber(hits.size());
        hits.forEach((shard, found) -> out.putNumber(shard).putBytes(found.toByteArray()));
        return out.toBytes();
    }

    public static Map<Integer, BitSet> decodeResponse(byte[] bytes) {
        FieldReader in = reader(bytes);
        Map<Integer, BitSet> hits = new HashMap<>();
        for (int left = in.getCount(2); left > 0; left--) {
            hits.put(in.getInt(0, Short.MAX_VALUE), BitSet.valueOf(in.getBytes()));
        }
        return hits;
    }

    private static FieldReader reader(byte[] bytes) {
        return new FieldReader(
                bytes, () -> new IllegalArgumentException("malformed retained probe"));
    }
}
