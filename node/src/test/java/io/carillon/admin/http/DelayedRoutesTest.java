package io.carillon.admin.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import io.carillon.testing.RawClient;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Delayed messages through the HTTP API. */
final class DelayedRoutesTest {
    @TempDir Path data;

    @Test
    void areListedInPagesExplainedAndCanceled() throws Exception {
        try (HttpNode node = new HttpNode(data, "delayed.enabled=true");
                RawClient _ = node.subscriber("t/#")) {
            String batch =
                    IntStream.range(0, 150)
                            .mapToObj(i -> "{\"topic\": \"$delayed/3600/t/" + i + "\"}")
                            .collect(Collectors.joining(",", "{\"messages\": [", "]}"));
            assertEquals(0, node.send("POST publish", batch).json().get("failed").getAsInt());
            String last = node.send("GET delayed", "").json().get("nextPageToken").getAsString();
            JsonObject rest = node.send("GET delayed?pageToken=" + last, "").json();
            assertEquals(50, rest.getAsJsonArray("messages").size());
            assertEquals("", rest.get("nextPageToken").getAsString());

            assertEquals(200, node.send("DELETE delayed/" + last, "").status());
            node.send("DELETE delayed/" + last, "").assertProblem(404, "not pending");
            node.send("DELETE delayed/7", "").assertProblem(400, "delayed list");
            node.send("POST publish/$delayed/soon/t", "x")
                    .assertProblem(400, "$delayed/SECONDS/TOPIC");
            String summary =
                    node.send("GET explain?clientId=reader/1&topic=$delayed/9/t/a", "")
                            .json()
                            .get("summary")
                            .getAsString();
            assertTrue(
                    summary.endsWith(
                            "reaches reader/1, but the message is published to t/a after 9 seconds; no publisher was checked"),
                    summary);
        }
    }
}
