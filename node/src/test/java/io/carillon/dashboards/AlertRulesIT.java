package io.carillon.dashboards;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Prometheus' own tool reads the alerts, and sees each of them fire when it should. */
@Tag("programs")
final class AlertRulesIT {

    @Test
    void areSound() {
        Rules.promtool("check", Project.files(Project.RULES));
    }

    @Test
    void fireWhenTheyShould() {
        Rules.promtool("test", Project.files(Project.RULE_TESTS));
    }

    @Test
    void eachHasATestAPanelAndARunbook() throws IOException {
        StringBuilder tests = new StringBuilder(Files.readString(Project.DRILLS));
        for (Path file : Project.files(Project.RULE_TESTS)) {
            tests.append(Files.readString(file).replace("Carillon", ""));
        }
        for (Source alert : Rules.alerts()) {
            String name = alert.text("alert");
            assertTrue(
                    tests.indexOf('"' + name.replace("Carillon", "") + '"') >= 0,
                    name + " has no test");
            assertTrue(
                    alert.part("labels").text("severity").matches("info|warning|critical"), name);
            assertTrue(!Rules.panelQueries(name).isEmpty(), name);
            Source annotations = alert.part("annotations");
            Stream.of("summary", "description", "runbook")
                    .forEach(key -> assertTrue(!annotations.text(key).isBlank(), name));
        }
    }
}
