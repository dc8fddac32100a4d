package io.carillon.admin.undo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Any name of a ban has one stable spelling, under which the journal finds its changes. */
class BanResourceFuzzTest {
    static Stream<Arguments> names() {
        return Stream.of(
                        "client:a:b",
                        "USER:ann",
                        "network:192.0.2.7/24",
                        "network:2001:DB8::/32",
                        "network:::ffff:192.0.2.1",
                        "user")
                .map(each -> Arguments.of((Object) each.getBytes(UTF_8)));
    }

    @MethodSource("names")
    @FuzzTest
    void anyName(byte[] data) {
        String canonical = BanResource.canonical(new String(data, UTF_8));
        assertEquals(canonical, BanResource.canonical(canonical));
    }
}
