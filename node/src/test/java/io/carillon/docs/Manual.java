package io.carillon.docs;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads examples from the manual, so that tests run what users copy. */
public final class Manual {
    static final Path DIRECTORY = Path.of("docs").toAbsolutePath();

    private Manual() {}

    /** The first code block after a heading. */
    public static String example(String page, String heading) throws IOException {
        Matcher block =
                Pattern.compile("(?ms)^#+ " + Pattern.quote(heading) + "$.*?^```\\w*\n(.*?)^```")
                        .matcher(read(page));
        assertTrue(block.find(), page + " has no example under " + heading);
        return block.group(1);
    }

    static String read(String page) throws IOException {
        return Files.readString(DIRECTORY.resolve(page));
    }
}
