package io.carillon.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Code that was compiled against an earlier release still links against this jar. */
final class ReleasedApiIT {
    private static final Path RELEASED = Path.of("../src/test/resources/released/embedded.txt");

    @Test
    void publicSignaturesAreKept() throws IOException {
        List<String> signatures =
                Stream.of(Carillon.class, CarillonExtension.class)
                        .flatMap(ReleasedApiIT::signatures)
                        .sorted()
                        .toList();

        assertEquals(
                String.join("\n", Files.readAllLines(RELEASED)),
                String.join("\n", signatures),
                "add new signatures to " + RELEASED + "; released ones must stay");
    }

    private static Stream<String> signatures(Class<?> type) {
        Stream<String> members =
                Stream.<Executable>concat(
                                Stream.of(type.getConstructors()),
                                Stream.of(type.getDeclaredMethods()))
                        .filter(
                                each ->
                                        Modifier.isPublic(each.getModifiers())
                                                && !each.isSynthetic())
                        .map(each -> each.toGenericString().replace("synchronized ", ""));
        return Stream.concat(
                members,
                Stream.of(type.getInterfaces())
                        .map(each -> type.toGenericString() + " implements " + each.getName()));
    }
}
