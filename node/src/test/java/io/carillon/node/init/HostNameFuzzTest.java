package io.carillon.node.init;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** An accepted host name is safe as a directory name and in the printed shell commands. */
class HostNameFuzzTest {
    static Stream<Arguments> hosts() {
        return Stream.of(
                        "MQTT.example.org.",
                        "192.0.2.1",
                        "[2001:db8::1]",
                        "::ffff:192.0.2.1",
                        "a b")
                .map(each -> Arguments.of((Object) each.getBytes(UTF_8)));
    }

    @MethodSource("hosts")
    @FuzzTest
    void anyHost(byte[] data) throws InitException {
        HostName host;
        try {
            host = HostName.parse(new String(data, UTF_8));
        } catch (InitException _) {
            return;
        }
        assertTrue(host.text().matches("[a-z0-9][a-z0-9.:-]*"), host.text());
        assertEquals(host, HostName.parse(host.text()));
    }
}
