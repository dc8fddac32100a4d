package io.carillon.admin.undo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.rpc.Code;
import io.carillon.api.Refused;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** An entry's selector never widens to its whole section. */
final class SelectorFuzzTest {
    static Stream<Arguments> selectors() {
        return Stream.of("users.a.b", "users.", "users", ".", "bans.network:10.0.0.0/8")
                .map(each -> Arguments.of((Object) each.getBytes(UTF_8)));
    }

    @MethodSource("selectors")
    @FuzzTest
    void anySelector(byte[] data) {
        String text = new String(data, UTF_8);
        try {
            String name = Selector.entry(text).name();
            assertTrue(!name.isEmpty() && text.endsWith("." + name));
        } catch (Refused e) {
            assertEquals(Code.INVALID_ARGUMENT, e.code());
        }
    }
}
