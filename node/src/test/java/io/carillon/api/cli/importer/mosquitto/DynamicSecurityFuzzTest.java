package io.carillon.api.cli.importer.mosquitto;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.api.cli.connect.Problem;
import io.carillon.api.cli.importer.ImportPlan;
import io.carillon.api.cli.importer.Imported;
import io.carillon.api.cli.importer.acl.AclYaml;
import io.carillon.testing.Cost;
import java.io.IOException;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** Any file of the dynamic security plugin converts to rules, or is rejected with a cause. */
final class DynamicSecurityFuzzTest {
    static Stream<byte[]> files() throws IOException {
        return Stream.of(Imported.sample("mosquitto/dynamic-security.json"));
    }

    @MethodSource("files")
    @FuzzTest
    void anyFile(byte[] data) {
        Cost.check(data.length, () -> convert(new String(data, UTF_8)));
    }

    private static void convert(String text) {
        ImportPlan plan = new ImportPlan(Set.of());
        try {
            DynamicSecurity file =
                    DynamicSecurity.read("d.json", text, DynamicSecurity.isOf21(text), plan);
            assertFalse(file.hashes().containsKey(""));
            AclYaml acl = new AclYaml(plan, false);
            file.addTo(acl);
            var _ = acl.toFile();
        } catch (Problem e) {
            assertTrue(e.getMessage().startsWith("d.json"), e.getMessage());
        }
    }
}
