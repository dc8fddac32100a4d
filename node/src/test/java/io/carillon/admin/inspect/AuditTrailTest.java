package io.carillon.admin.inspect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.carillon.api.Refused;
import io.carillon.api.v1.AuditEvent;
import io.carillon.api.v1.ListAuditEventsRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AuditTrailTest {
    @TempDir Path folder;

    private AuditTrail open(String node) throws IOException {
        return new AuditTrail(
                node,
                Files.createDirectories(folder.resolve(node)),
                InstantSource.fixed(Instant.ofEpochSecond(1_000)));
    }

    private static AuditEvent event(AuditEvent.Kind kind, String details) {
        return AuditEvent.newBuilder().setKind(kind).setDetails(details).build();
    }

    @Test
    void aChangeOutlastsAFloodOfRefusalsAndARestart() throws IOException {
        try (AuditTrail trail = open("a")) {
            trail.record(event(AuditEvent.Kind.CHANGE, "kept"));
            for (int i = 0; i < 2_000; i++) {
                trail.record(event(AuditEvent.Kind.REFUSAL, "x".repeat(5_000)));
            }
            assertEquals(500, trail.events(AuditEvent.Kind.REFUSAL).size(), 50);
        }
        try (AuditTrail trail = open("a")) {
            assertEquals("kept", trail.events(AuditEvent.Kind.CHANGE).getFirst().getDetails());
        }
    }

    @Test
    void pagesListEachEventOnceEvenAtTheSameTime() throws Exception {
        try (AuditTrail a = open("a");
                AuditTrail b = open("b")) {
            for (String details : List.of("X1", "other", "X2")) {
                a.record(event(AuditEvent.Kind.CHANGE, details));
                b.record(event(AuditEvent.Kind.ACCESS, details));
            }
            var request = ListAuditEventsRequest.newBuilder().setSearch("x").setPageSize(1);
            List<String> seen = new ArrayList<>();
            do {
                var page =
                        AuditPages.merge(
                                Stream.of(
                                        AuditPages.search(a, request.build()),
                                        AuditPages.search(b, request.build())),
                                request.build());
                page.getEventsList().forEach(each -> seen.add(each.getNode() + each.getDetails()));
                request.setPageToken(page.getNextPageToken());
            } while (!request.getPageToken().isEmpty());
            assertEquals(List.of("aX2", "bX2", "aX1", "bX1"), seen);
            assertThrows(
                    Refused.class, () -> AuditPages.search(a, request.setPageToken("7").build()));
        }
    }
}
