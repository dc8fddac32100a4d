package io.carillon.admin.stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.rpc.Code;
import io.carillon.api.Refused;
import io.carillon.api.v1.ReadStreamRequest;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.stream.StreamId;
import io.carillon.stream.StreamLayout;
import io.carillon.stream.StreamRead;
import io.carillon.testing.Cost;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Any time or page token of a query is either within range, or rejected as an invalid argument. */
final class StreamQueryFuzzTest {
    private static final StreamRead READ =
            StreamRead.of(
                    StreamLayout.initial(new StreamId("s", 0, 2, false, 0)), TopicFilter.of("#"));

    static Stream<Arguments> parameters() {
        return Stream.of(
                        "",
                        "2026-03-01",
                        "2026-02-30",
                        "0000-01-01T00:00:00+18:00",
                        "1h30m",
                        "latest",
                        "1798761600000000",
                        tokens("").encode(READ, List.of()))
                .map(each -> Arguments.of((Object) each.getBytes(UTF_8)));
    }

    @MethodSource("parameters")
    @FuzzTest
    void anyParameter(byte[] data) {
        String text = new String(data, UTF_8);
        Cost.check(
                data.length,
                () -> {
                    time(text);
                    token(text);
                    token(Base64.getUrlEncoder().encodeToString(data));
                });
    }

    private static void time(String text) {
        try {
            assertTrue(QueryTimes.millis("since", text, 100_000_000).orElse(0) >= 0);
        } catch (Refused e) {
            assertEquals(Code.INVALID_ARGUMENT, e.code());
        }
    }

    private static void token(String text) {
        try {
            assertEquals(2, tokens(text).resume(READ).read().position().length);
        } catch (Refused e) {
            assertEquals(Code.INVALID_ARGUMENT, e.code());
        }
    }

    private static PageTokens tokens(String token) {
        return new PageTokens(ReadStreamRequest.newBuilder().setPageToken(token).build());
    }
}
