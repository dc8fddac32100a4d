package io.carillon.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.testing.HarnessException;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ExternalBrokerTest {

    @Test
    void hasAProcess() {
        assertEquals(
                new ExternalBroker("emq-5.8", "127.0.0.1", 1883, OptionalLong.of(4711)),
                ExternalBroker.parse("emq-5.8=127.0.0.1:1883:4711"));
    }

    @Test
    void mayHaveNoneAndAnAddressWithColons() {
        assertEquals(
                new ExternalBroker("other", "[::1]", 1884, OptionalLong.empty()),
                ExternalBroker.parse("other=[::1]:1884"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "emq",
                "emq=host",
                "=host:1",
                "emq=:1883",
                "emq=host:0",
                "emq=host:65536",
                "emq=host:1883:me",
                "../emq=host:1883",
                "emq=::1:1883",
            })
    void saysHowToWriteIt(String text) {
        HarnessException e = assertThrows(HarnessException.class, () -> ExternalBroker.parse(text));

        assertTrue(e.getMessage().contains("NAME=HOST:PORT:PID"), e.getMessage());
        assertTrue(e.getMessage().contains("'" + text + "'"), e.getMessage());
    }
}
