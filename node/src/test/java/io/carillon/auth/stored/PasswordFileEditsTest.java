package io.carillon.auth.stored;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.auth.password.NewPassword;
import io.carillon.auth.password.PasswordFile;
import io.carillon.metadata.InMemoryMetadataStore;
import io.carillon.metadata.MetadataWrite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PasswordFileEditsTest {
    private static final String OLD = hash();
    private static final String NEW = hash();

    @TempDir Path folder;
    private final InMemoryMetadataStore store = new InMemoryMetadataStore();

    private static String hash() {
        return NewPassword.generate().hash(false, Optional.empty()).getFirst();
    }

    private PasswordFileEdits node(String name, String users) throws Exception {
        Path data = Files.createDirectories(folder.resolve(name));
        return new PasswordFileEdits(
                store,
                PasswordFile.open(Files.writeString(data.resolve("users"), users)),
                data,
                () -> {});
    }

    private void edit(String user, String... hashes) {
        store.commit(
                        MetadataWrite.put(
                                AccessTables.FILE_EDITS,
                                user,
                                FileEdit.of(List.of(hashes)).encode()))
                .join();
    }

    private static String synced(PasswordFileEdits node) throws IOException {
        node.sync();
        return Files.readString(node.file().path());
    }

    @Test
    void missedEditsApplyAtOnceAndKeepOtherLines() throws Exception {
        edit("ann");
        edit("bob", NEW);
        edit("eve", NEW);
        try (var node = node("a", "# ours\nann:%1$s\nbob:%1$s\ncat:%1$s\n".formatted(OLD))) {
            assertEquals(Optional.empty(), node.find("ann"));
            assertEquals("# ours\nbob:%s\ncat:%s\neve:%s\n".formatted(NEW, OLD, NEW), synced(node));
        }
    }

    @Test
    void aRemovalHoldsWhileTheFileCannotBeChanged() throws Exception {
        try (var node = node("a", "ann:" + OLD)) {
            Files.writeString(node.file().path(), "invalid");
            edit("ann");
            assertEquals("invalid", synced(node));
            assertTrue(node.error().contains("line 1"));
            assertEquals(Optional.empty(), node.find("ann"));
            Files.writeString(node.file().path(), "ann:" + OLD);
            assertEquals("", synced(node));
            assertNull(node.error());
        }
    }

    @Test
    void aManuallyRemovedUserReturnsNeitherAtARestartNorOnANewNode() throws Exception {
        edit("ann", NEW);
        try (var node = node("a", "")) {
            assertEquals("ann:" + NEW + "\n", synced(node));
        }
        try (var restarted = node("a", "")) {
            assertEquals("", synced(restarted));
            restarted.tick();
            await().atMost(1, TimeUnit.MINUTES)
                    .until(
                            () ->
                                    FileEdit.decode(
                                                    store.local(AccessTables.FILE_EDITS)
                                                            .get("ann")
                                                            .value())
                                            .hashes()
                                            .isEmpty());
        }
        try (var added = node("b", "")) {
            assertEquals("", synced(added));
        }
    }

    @Test
    void aLargeFileIsAppendedToOnceEvenIfNodesShareIt() throws Exception {
        String users =
                IntStream.range(0, 500)
                        .mapToObj(i -> "u" + i + ":" + OLD + "\n")
                        .collect(Collectors.joining());
        try (var node = node("a", users)) {
            Path sameInode = Files.createLink(folder.resolve("link"), node.file().path());
            PasswordFile other = PasswordFile.open(node.file().path());
            edit("ann", NEW);
            node.sync();
            other.set("ann", List.of(NEW));
            assertEquals(users + "ann:" + NEW + "\n", Files.readString(sameInode));
            assertEquals(List.of(NEW), node.file().hashes("ann"));
            assertEquals(other.users().fingerprint(), node.file().users().fingerprint());
        }
    }

    @Test
    void aRemovalHoldsWhileAnEditorHasTruncatedTheFile() throws Exception {
        try (var node = node("a", "ann:" + OLD)) {
            Files.writeString(node.file().path(), "");
            edit("ann");
            node.sync();
            Files.writeString(node.file().path(), "ann:%1$s\nbob:%1$s\n".formatted(OLD));
            assertEquals("bob:" + OLD + "\n", synced(node));
        }
    }
}
