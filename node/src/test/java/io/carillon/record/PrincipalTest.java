package io.carillon.record;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.bytes.FieldReader;
import io.carillon.bytes.FieldWriter;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PrincipalTest {
    @Test
    void groupsAreWrittenInTheSameOrderInEveryJvm() {
        List<String> sorted = IntStream.range(10, 60).mapToObj(i -> i + "-group").toList();
        FieldWriter out = new FieldWriter(64);

        new Principal("user", Set.copyOf(sorted)).putGroups(out);

        assertEquals(
                sorted,
                List.copyOf(
                        Principal.getGroups(
                                new FieldReader(out.toBytes(), IllegalStateException::new))));
    }
}
