package io.carillon.api;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files in {@code src/main/protobuf}. */
public final class ProtoFiles {
    private static final Path SOURCES = Path.of("src/main/protobuf");
    private static final Pattern FIRST_MESSAGE =
            Pattern.compile("(?s)java_package = \"(.+?)\".*?\nmessage (\\w+)");

    private ProtoFiles() {}

    /** All files, for the tests of this module and of those nested in it. */
    public static Collection<FileDescriptor> all() throws IOException {
        List<FileDescriptor> files = new ArrayList<>();
        try (Stream<Path> sources =
                Files.walk(Files.exists(SOURCES) ? SOURCES : Path.of("..").resolve(SOURCES))) {
            for (Path source : sources.filter(Files::isRegularFile).sorted().toList()) {
                files.add(descriptor(source));
            }
        }
        return files;
    }

    private static FileDescriptor descriptor(Path source) throws IOException {
        Matcher message = FIRST_MESSAGE.matcher(Files.readString(source));
        assertTrue(message.find(), source + " has no message");
        try {
            Class<?> generated = Class.forName(message.group(1) + "." + message.group(2));
            return ((Descriptor) generated.getMethod("getDescriptor").invoke(null)).getFile();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(source + " has no generated class", e);
        }
    }
}
