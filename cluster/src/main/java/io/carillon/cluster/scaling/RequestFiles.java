package io.carillon.cluster.scaling;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.ownership.intent.ScalingRequest;
import io.carillon.text.TextFile;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * An operator's requests to the cluster, as files in the data directory of a node: {@code leave},
 * whose content doesn't matter, makes that node give up its replicas; {@code gone} has the names of
 * nodes that will never come back, one a line, and what follows on {@code #} is for people. Blocks
 * on the disk. Any thread.
 *
 * @param dir the data directory
 */
public record RequestFiles(Path dir) implements RequestStore {
    private static final int GONE_BYTES_MAX = 64 * 1024;

    /** Whether a node has used the directory. */
    public boolean isUsed() {
        return Files.exists(dir.resolve("db"));
    }

    @Override
    public Path leaveFile() {
        return dir.resolve("leave");
    }

    public Path goneFile() {
        return dir.resolve("gone");
    }

    @Override
    public boolean asksToLeave() {
        return Files.exists(leaveFile());
    }

    /**
     * What is asked for now.
     *
     * @throws IOException if a file can't be read or understood, with the next step
     */
    @Override
    public ScalingRequest read() throws IOException {
        return new ScalingRequest(asksToLeave(), gone());
    }

    /**
     * Asks this node to give up its replicas, or takes that back.
     *
     * @throws IOException if the file can't be written
     */
    @Override
    public void leave(boolean isAsked) throws IOException {
        if (isAsked) {
            Files.write(leaveFile(), new byte[0]);
        } else {
            Files.deleteIfExists(leaveFile());
        }
    }

    /**
     * Takes back that the nodes are gone; other lines stay as they are.
     *
     * @throws IOException if the file can't be read or written
     */
    @Override
    public void removeGone(Set<NodeId> nodes) throws IOException {
        List<String> left = new ArrayList<>(lines());
        left.removeIf(line -> nodes.stream().anyMatch(node -> node.name().equals(name(line))));
        if (left.isEmpty()) {
            Files.deleteIfExists(goneFile());
        } else {
            Files.write(goneFile(), left);
        }
    }

    private static String name(String line) {
        return line.replaceFirst("#.*", "").strip();
    }

    /**
     * Asks for the nodes to be taken for gone, beside those that are.
     *
     * @throws IOException if the file can't be read, understood or written
     */
    @Override
    public void addGone(Set<NodeId> nodes) throws IOException {
        Set<NodeId> all = new HashSet<>(gone());
        all.addAll(nodes);
        Files.write(goneFile(), all.stream().sorted().map(NodeId::name).toList());
    }

    /**
     * Nothing is asked for any more.
     *
     * @throws IOException if a file can't be deleted
     */
    public void clear() throws IOException {
        Files.deleteIfExists(leaveFile());
        Files.deleteIfExists(goneFile());
    }

    private Set<NodeId> gone() throws IOException {
        Set<NodeId> nodes = new HashSet<>();
        List<String> lines = lines();
        for (int i = 0; i < lines.size(); i++) {
            String name = name(lines.get(i));
            try {
                if (!name.isEmpty()) {
                    nodes.add(new NodeId(name));
                }
            } catch (IllegalArgumentException e) {
                throw new IOException(
                        goneFile()
                                + ", line "
                                + (i + 1)
                                + ": "
                                + e.getMessage()
                                + "; write one node name per line",
                        e);
            }
        }
        if (nodes.size() > ScalingRequest.GONE_MAX) {
            throw new IOException(
                    goneFile() + " names more than " + ScalingRequest.GONE_MAX + " nodes");
        }
        return nodes;
    }

    private List<String> lines() throws IOException {
        try {
            if (Files.size(goneFile()) > GONE_BYTES_MAX) {
                throw new IOException(goneFile() + " is too large for a list of nodes");
            }
            return TextFile.read(goneFile()).lines().toList();
        } catch (CharacterCodingException e) {
            throw new IOException(goneFile() + " " + e.getMessage(), e);
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }
}
