package io.carillon.auth.acl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.testing.Cost;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The patterns that look for mistakes are cheap on any filter. */
final class FilterMistakesFuzzTest {
    static Stream<Arguments> filters() {
        return Stream.of("a/%u/#", "${user}/<id>", "a/* ", "$sys//", "{".repeat(4_096))
                .map(each -> Arguments.of((Object) each.getBytes(UTF_8)));
    }

    @MethodSource("filters")
    @FuzzTest
    void anyFilter(byte[] data) {
        Cost.check(
                data.length,
                () ->
                        FilterMistakes.find(new String(data, UTF_8))
                                .ifPresent(warning -> assertTrue(warning.length() < 256, warning)));
    }
}
