package io.carillon.check.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryFileTest {
    @TempDir Path folder;

    @Test
    void allEventsComeBack() throws IOException {
        List<Event> events =
                List.of(
                        new Event.PhaseBegan(1, Phase.GATHERING),
                        new Event.Asked(2, "a", 1, 0, true, false, true),
                        new Event.Accepted(3, "a", 1, false),
                        new Event.SubscribeSent(4, "a", 1, "t/+", 2),
                        new Event.Subscribed(5, "a", 1, "t/+", 2),
                        new Event.Sent(6, "a", 1, 0, "t/1", 1, true, false),
                        new Event.Acknowledged(7, "a", 1, 0),
                        new Event.Refused(8, "a", 1, 1, "QUOTA_EXCEEDED"),
                        new Event.Delivered(9, "a", 1, 0, "t/1", 1, false, true),
                        new Event.Strayed(10, "a", 1, 0, 1),
                        new Event.WillDelivered(11, "a", 1, 7),
                        new Event.UnsubscribeSent(12, "a", 1, "t/+"),
                        new Event.Unsubscribed(13, "a", 1, "t/+"),
                        new Event.FaultBegan(14, 1, "kill", "kill -9 of node-1"),
                        new Event.FaultEnded(15, 1),
                        new Event.NodeFailed(15, "node-1 is not ready"),
                        new Event.AccessRevoked(15, "u", Revocation.GROUP_RULE),
                        new Event.AccessProbed(16, 15, 0, "u", true, ProbeOutcome.DENIED),
                        new Event.ProbingEnded(16, 0),
                        new Event.Offered(16, 0, SmallQueue.SINK, "a", 2, true),
                        new Event.OfferRejected(16, 0, "QUOTA_EXCEEDED", true),
                        new Event.RetainedSeen(16, 0, "t/1", -1),
                        new Event.Ended(17, "a", 1, CloseReason.GOODBYE));
        Path file = folder.resolve("history.tsv.gz");
        try (HistoryFile history = new HistoryFile(file)) {
            events.forEach(history);
        }
        List<Event> read = new ArrayList<>();
        HistoryFile.read(file, read::add);
        assertEquals(events, read);
    }

    @Test
    void aLineThatIsNoneSaysSo() {
        saysWhy("cut off", "Accepted\t3");
        saysWhy("Nothing", "Nothing\t3");
    }

    private static void saysWhy(String why, String line) {
        String message =
                assertThrows(IllegalArgumentException.class, () -> EventLine.parse(line))
                        .getMessage();
        assertTrue(message.contains(why), message);
    }
}
