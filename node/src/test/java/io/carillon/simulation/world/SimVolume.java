package io.carillon.simulation.world;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.ownership.intent.ScalingRequest;
import io.carillon.cluster.scaling.RequestStore;
import io.carillon.node.environment.DataVolume;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The small files of a data directory. */
final class SimVolume implements DataVolume, RequestStore {
    static final Path PATH = Path.of("/simulated");

    private final SimDisk disk;
    private final Map<String, String> files = new HashMap<>();
    private final Set<NodeId> gone = new TreeSet<>();
    private boolean leaving;
    boolean backup;

    SimVolume(SimDisk disk) {
        this.disk = disk;
    }

    @Override
    public Path path() {
        return PATH;
    }

    @Override
    public boolean isNew() {
        return disk.isNew();
    }

    @Override
    public long totalBytes() {
        return disk.capacity();
    }

    @Override
    public long freeBytes() {
        return disk.freeBytes();
    }

    @Override
    public long pinnedBytes() {
        return 0;
    }

    @Override
    public void requireFeatureLevel(int level) {
        // No older release runs here.
    }

    @Override
    public boolean isBackup() {
        return backup;
    }

    @Override
    public void adoptBackup() {
        backup = false;
    }

    @Override
    public String read(String file) throws IOException {
        if (!files.containsKey(file)) {
            throw new NoSuchFileException(file);
        }
        return files.get(file);
    }

    @Override
    public void overwrite(String file, String text) {
        files.put(file, text);
    }

    @Override
    public void delete(String file) {
        files.remove(file);
    }

    @Override
    public Path leaveFile() {
        return PATH.resolve("leave");
    }

    @Override
    public boolean asksToLeave() {
        return leaving;
    }

    @Override
    public ScalingRequest read() {
        return new ScalingRequest(leaving, gone);
    }

    @Override
    public void leave(boolean isAsked) {
        leaving = isAsked;
    }

    @Override
    public void addGone(Set<NodeId> nodes) {
        gone.addAll(nodes);
    }

    @Override
    public void removeGone(Set<NodeId> nodes) {
        gone.removeAll(nodes);
    }

    @Override
    public boolean isWritable() {
        return disk.freeBytes() > 0 && !disk.failsSyncs();
    }

    @Override
    public boolean hasQuarantine() {
        return disk.hasQuarantine();
    }

    @Override
    public void deleteQuarantine() {
        disk.deleteQuarantine();
    }
}
