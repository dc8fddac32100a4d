package io.carillon.check.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.carillon.testing.HarnessException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SideBySideTest {
    @TempDir Path folder;

    private Path verdict(String name, String faults, int violations) throws IOException {
        return Files.writeString(
                folder.resolve(name),
                """
                {"settings": {"faults": [%s]}, "events": {"Acknowledged": 1200},
                 "promises": [
                   {"promise": "P1 kept", "checked": 1200, "violations": %d},
                   {"promise": "P6 same", "checked": 0, "violations": 0}]}
                """
                        .formatted(faults, violations));
    }

    @Test
    void eachSetOfFaultsHasATableOfAllBrokers() throws Exception {
        Path one = verdict("one.json", "\"kill\"", 0);
        Path other = verdict("other.json", "\"kill\"", 7);
        Path calm = verdict("calm.json", "", 0);
        assertEquals(
                """

                ## Faults: kill
                | Broken of checked       |        one |      other |
                | ----------------------- | ---------: | ---------: |
                | P1 kept                 | 0 of 1,200 | 7 of 1,200 |
                | P6 same                 |          – |          – |
                | (faults)                |          0 |          0 |
                | (messages acknowledged) |      1,200 |      1,200 |
                | (messages delivered)    |          0 |          0 |

                ## Faults: none
                | Broken of checked       |        one |
                | ----------------------- | ---------: |
                | P1 kept                 | 0 of 1,200 |
                | P6 same                 |          – |
                | (faults)                |          0 |
                | (messages acknowledged) |      1,200 |
                | (messages delivered)    |          0 |
                """,
                SideBySide.of("one=%s,other=%s,one=%s".formatted(one, other, calm)));
    }

    @Test
    void aFileWithoutANameIsRefused() {
        assertThrows(HarnessException.class, () -> SideBySide.of("verdict.json"));
    }
}
