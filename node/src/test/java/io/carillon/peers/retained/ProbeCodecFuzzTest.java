package io.carillon.peers.retained;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.testing.Cost;
import java.util.BitSet;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** Any bytes decode to a probe that survives a round trip, or are rejected. */
class ProbeCodecFuzzTest {
    static Stream<byte[]> probes() {
        return Stream.of(
                ProbeCodec.encodeRequest(new long[] {-1, 7}),
                ProbeCodec.encodeResponse(
                        Map.of(3, BitSet.valueOf(new long[] {5}), 255, new BitSet())));
    }

    @MethodSource("probes")
    @FuzzTest
    void anyProbe(byte[] data) {
        Cost.check(data.length, () -> request(data));
        Cost.check(data.length, () -> response(data));
    }

    private static void request(byte[] data) {
        long[] prefixes;
        try {
            prefixes = ProbeCodec.decodeRequest(data);
        } catch (IllegalArgumentException _) {
            return;
        }
        assertArrayEquals(prefixes, ProbeCodec.decodeRequest(ProbeCodec.encodeRequest(prefixes)));
    }

    private static void response(byte[] data) {
        Map<Integer, BitSet> hits;
        try {
            hits = ProbeCodec.decodeResponse(data);
        } catch (IllegalArgumentException _) {
            return;
        }
        assertEquals(hits, ProbeCodec.decodeResponse(ProbeCodec.encodeResponse(hits)));
    }
}
