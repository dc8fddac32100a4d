package io.carillon.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.Descriptors.FileDescriptor;
import io.carillon.api.between.NodeQuestion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The files in {@code src/main/protobuf}. */
public final class ProtoFiles {
    private static final Path SOURCES = Path.of("src/main/protobuf");

    private ProtoFiles() {}

    /** All files; fails if there is one that the questions between nodes don't lead to. */
    public static Collection<FileDescriptor> all() throws IOException {
        Map<String, FileDescriptor> files = new TreeMap<>();
        add(NodeQuestion.getDescriptor().getFile(), files);
        try (Stream<Path> sources = Files.walk(SOURCES)) {
            assertEquals(
                    sources.filter(Files::isRegularFile)
                            .map(file -> SOURCES.relativize(file).toString())
                            .sorted()
                            .toList(),
                    List.copyOf(files.keySet()),
                    "add the message of a file that is missing to ProtoFiles.all");
        }
        return files.values();
    }

    private static void add(FileDescriptor file, Map<String, FileDescriptor> files) {
        if (file.getName().startsWith("carillon/") && files.put(file.getName(), file) == null) {
            file.getDependencies().forEach(each -> add(each, files));
        }
    }
}
