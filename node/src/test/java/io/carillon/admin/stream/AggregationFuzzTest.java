package io.carillon.admin.stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.rpc.Code;
import io.carillon.api.Refused;
import io.carillon.api.between.AggregateCursor;
import io.carillon.api.v1.AggregateStreamRequest;
import io.carillon.api.v1.AggregateStreamResponse;
import io.carillon.api.v1.TimeBucket;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** Any payload gives finite aggregates, however the pages are cut. */
final class AggregationFuzzTest {
    static Stream<byte[]> inputs() {
        return Stream.of(
                        "",
                        "+21.5\n-3\n7\nNaN\n1e308\n1e308",
                        "{\"a\":[1,{\"b\":2}]}\n{\"a\":[\"3\"]}\n{\"a\":",
                        "[".repeat(1_000),
                        "{\"\":".repeat(1_000))
                .map(each -> each.getBytes(UTF_8));
    }

    @MethodSource("inputs")
    @FuzzTest
    void anyInput(byte[] data) throws Refused {
        String[] payloads = new String(data, UTF_8).split("\n", 20);
        List<TimeBucket> buckets = aggregate(payloads, false);
        assertEquals(buckets, aggregate(payloads, true));
        assertEquals(payloads.length, buckets.stream().mapToLong(TimeBucket::getMessages).sum());
        buckets.forEach(
                each ->
                        assertTrue(
                                Double.isFinite(each.getMean())
                                        && each.getMin() <= each.getLast()
                                        && each.getLast() <= each.getMax()));
        try {
            assertTrue(
                    tokens(Base64.getUrlEncoder().encodeToString(data)).resume().getIntervalMillis()
                            >= 0);
        } catch (Refused e) {
            assertEquals(Code.INVALID_ARGUMENT, e.code());
        }
    }

    private static List<TimeBucket> aggregate(String[] payloads, boolean paged) throws Refused {
        AggregateStreamResponse.Builder response = AggregateStreamResponse.newBuilder();
        AggregateCursor.Builder cursor = AggregateCursor.newBuilder().setIntervalMillis(3);
        for (int i = 0; i < payloads.length; i++) {
            new TimeBuckets(cursor, response).add(i, payloads[i].getBytes(UTF_8));
            cursor = paged ? tokens(tokens("").encode(cursor)).resume() : cursor;
        }
        new TimeBuckets(cursor, response).closeBucket();
        return response.getBucketsList();
    }

    private static AggregateTokens tokens(String token) {
        return new AggregateTokens(AggregateStreamRequest.newBuilder().setPageToken(token).build());
    }
}
