package io.carillon.api.problem;

import io.carillon.api.between.NodeDescription;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

/** Finds nodes whose password or ACL files differ. */
public final class FileDrift {
    private FileDrift() {}

    /** Warnings for one node, about each file in which it is not part of the majority. */
    public static List<String> warnings(NodeDescription node, Collection<NodeDescription> all) {
        List<String> warnings = new ArrayList<>();
        new TreeMap<>(node.getAccessFilesMap())
                .forEach(
                        (key, fingerprint) -> {
                            List<NodeDescription> reporting =
                                    all.stream()
                                            .filter(each -> each.containsAccessFiles(key))
                                            .toList();
                            List<String> others =
                                    reporting.stream()
                                            .filter(
                                                    each ->
                                                            each.getAccessFilesOrThrow(key)
                                                                    != fingerprint)
                                            .map(each -> each.getNode().getName())
                                            .toList();
                            if (2 * others.size() >= reporting.size()) {
                                warnings.add(
                                        key
                                                + " differs from that of "
                                                + String.join(", ", others)
                                                + "; give all nodes the same file");
                            }
                        });
        return warnings;
    }
}
