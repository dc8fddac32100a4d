package io.carillon.node.cluster.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ScaleTest {
    @ParameterizedTest
    @CsvSource({"3,2,false", "3,3,true", "3,4,true", "0,0,false", "0,2,false"})
    void onlyPodsBeyondAPositiveCountAreRemoved(int wanted, int ordinal, boolean removed) {
        assertEquals(removed, new Scale(wanted, 5).removes(ordinal));
    }

    @Test
    void terminatingPodsStillCount() throws IOException {
        Scale scale = Scale.parse("{\"spec\":{},\"status\":{\"replicas\":3}}");
        assertEquals(new Scale(0, 3), scale);
        assertEquals(3, scale.podsMax());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "<html>",
                "[]",
                "{}",
                "{",
                "{\"spec\":{\"replicas\":null}}",
                "{\"spec\":{\"replicas\":\"x\"}}"
            })
    void otherResponsesAreErrors(String body) {
        assertThrows(IOException.class, () -> Scale.parse(body));
    }
}
