package io.carillon.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.carillon.config.node.ProvenanceKeys;
import io.carillon.config.schema.InvalidValue;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The values of {@code provenance.filters}. */
final class ProvenanceKeysTest {
    @Test
    void aFilterThatWouldSilentlyMatchNothingIsRejected() throws InvalidValue {
        var type = ProvenanceKeys.FILTERS.type();
        for (String text :
                List.of(
                        "[a/+/b]",
                        "'a/+/b'",
                        "a,\"b\"",
                        "$share/g/a",
                        "$stream/s/#",
                        "$delayed/5/a")) {
            assertThrows(InvalidValue.class, () -> type.parse(text), text);
        }
        assertEquals(List.of("a/[1]", "$SYS/#"), type.parse("a/[1],$SYS/#"));
    }
}
