package io.carillon.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.config.node.StreamConfig;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Lists of filters in a configuration file. */
final class FilterListTest {
    @Test
    void aListIsSeveralFilters() throws ConfigException {
        StreamConfig stream =
                Configs.read("streams: {s: {filter: [a/x, 'a/y,z/1']}}").streams().get("s");
        assertEquals(List.of("a/x", "a/y,z/1"), stream.filters());
        assertEquals("a/+/#", stream.filter());
    }

    @Test
    void aCommaKeepsItsMeaningAndGetsAWarning() throws ConfigException {
        CarillonConfig config = Configs.read("workQueues: {q: {filter: 'a/+/x, a/+/y'}}");
        assertEquals(List.of("a/+/x, a/+/y"), config.workQueues().get("q").filters());
        assertTrue(config.warnings().toString().contains("[\"a/+/x\", \"a/+/y\"]"));
    }
}
