package io.carillon.check.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.check.history.Event;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a stream's reader may receive. A sequence has one digit for each message. */
class StreamRuleTest {
    /** 0 to 2 are concurrent, 3 follows their acknowledgements, and 4 is never acknowledged. */
    private final HistoryBuilder history =
            new HistoryBuilder()
                    .connects("p", 1)
                    .connects("q", 2)
                    .sends("p", 1, 0, "t", 2)
                    .sends("p", 1, 1, "t", 2)
                    .sends("q", 2, 2, "t", 1)
                    .acknowledged("p", 1, 0)
                    .acknowledged("p", 1, 1)
                    .acknowledged("q", 2, 2)
                    .sends("q", 2, 3, "t", 1)
                    .acknowledged("q", 2, 3)
                    .sends("p", 1, 4, "u", 0);

    @ParameterizedTest
    @ValueSource(strings = {"0123", "2013", "40123", "012323"})
    void allows(String sequence) throws IOException {
        assertEquals(List.of(), read("r", sequence));
    }

    @ParameterizedTest
    @CsvSource({
        "023, r did not get message 1 of p to t at QoS 2",
        "01123, r got twice message 1 of p to t at QoS 2",
        "012344, r got twice message 4 of p to u at QoS 0",
        "1023, r got message 0 of p to t at QoS 2 after message 1",
        "0231, r got message 1 of p to t at QoS 2 after message 3"
    })
    void reports(String sequence, String violation) throws IOException {
        assertEquals(List.of(violation), read("r", sequence));
    }

    @Test
    void eachReaderIsOwedEverything() throws IOException {
        assertEquals(List.of(), history.broken("a stream"));
        assertEquals(List.of(), read("persistent", "0123"));
        assertEquals(List.of(), read("fresh", "0123"));
        assertEquals(4, read("starved", "").size());
    }

    private List<String> read(String reader, String sequence) throws IOException {
        sequence.chars()
                .forEach(
                        digit -> history.at(now -> new Event.StreamRead(now, reader, digit - '0')));
        return history.at(now -> new Event.StreamReadEnded(now, reader)).broken("a stream");
    }
}
