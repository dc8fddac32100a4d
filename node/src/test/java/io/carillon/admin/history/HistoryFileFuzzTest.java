package io.carillon.admin.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.util.Durations;
import io.carillon.api.Refused;
import io.carillon.api.between.HistoryPoint;
import io.carillon.api.between.NodeHistory;
import io.carillon.api.v1.GetHistoryRequest;
import io.carillon.api.v1.History;
import io.carillon.testing.Cost;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/** No history file stops a node from starting, or breaks the charts after the first collection. */
final class HistoryFileFuzzTest {
    private static final long NOW = 1_800_000_000;
    private static final GetHistoryRequest DAY =
            GetHistoryRequest.newBuilder()
                    .setRange(Durations.fromSeconds(Series.KEPT_SECONDS))
                    .build();

    @TempDir static Path folder;

    static Stream<byte[]> files() throws IOException {
        byte[] intact = file(NOW - 7_210, NOW - 7_205, NOW - 5, NOW);
        return Stream.of(
                intact,
                Arrays.copyOf(intact, intact.length - 3),
                file(Long.MIN_VALUE, -1, Long.MAX_VALUE),
                new byte[] {-1, -1, -1, -1, 7},
                new byte[] {-1, -1, -1, -1, 15});
    }

    private static byte[] file(long... seconds) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (long second : seconds) {
            HistoryPoint.Builder point =
                    HistoryPoint.newBuilder()
                            .setSecond(second)
                            .setSeconds(Series.STEP_SECONDS)
                            .setStarted(second == seconds[0])
                            .addFigures(3);
            NodeHistory.newBuilder().setNode("a").addPoints(point).build().writeDelimitedTo(out);
        }
        return out.toByteArray();
    }

    @MethodSource("files")
    @FuzzTest
    void anyFile(byte[] data) throws Exception {
        Cost.check(data.length, () -> check(data));
    }

    private static void check(byte[] data) throws IOException, Refused {
        Files.write(folder.resolve("traffic-history"), data);
        ClusterHistory history = load();
        history.endRound(NOW, Set.of("a"), Set.of());
        History day = history.sum(DAY, NOW);
        for (History.Sample sample : day.getSamplesList()) {
            long age = NOW - sample.getTime().getSeconds();
            assertTrue(age >= -Series.GAP_SECONDS_MAX && age <= Series.KEPT_SECONDS, "age " + age);
        }
        new HistoryFile(folder, history).save(List.of());
        assertEquals(history.readAll(), load().readAll());
    }

    private static ClusterHistory load() {
        ClusterHistory history = new ClusterHistory();
        new HistoryFile(folder, history).load();
        return history;
    }
}
