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
 * An operator's scaling requests, as files in a node's data directory. If {@code leave} exists,
 * that node is decommissioned; its content is ignored. {@code gone} lists permanently lost nodes,
 * one per line, and {@code #} starts a comment. Blocks on the disk. Any thread.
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
     * Reads the current requests.
     *
     * @throws IOException if a file cannot be read or parsed; the message has the next step
     */
    @Override
    public ScalingRequest read() throws IOException {
        return new ScalingRequest(asksToLeave(), gone());
    }

    /**
     * Requests or cancels the decommissioning of this node.
     *
     * @throws IOException if the file cannot be written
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
     * Removes the nodes from the list of lost ones, and keeps all other lines.
     *
     * @throws IOException if the file cannot be read or written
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
     * Adds the nodes to the list of lost ones.
     *
     * @throws IOException if the file cannot be read, parsed or written
     */
    @Override
    public void addGone(Set<NodeId> nodes) throws IOException {
        Set<NodeId> all = new HashSet<>(gone());
        all.addAll(nodes);
        Files.write(goneFile(), all.stream().sorted().map(NodeId::name).toList());
    }

    /**
     * Cancels all requests.
     *
     * @throws IOException if a file cannot be deleted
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
