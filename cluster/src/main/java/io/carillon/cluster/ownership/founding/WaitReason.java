package io.carillon.cluster.ownership.founding;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.Voter;
import io.carillon.cluster.ownership.NodePlacement;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Sentences for people: what the founding of a cluster waits for. */
final class WaitReason {
    private WaitReason() {}

    /**
     * Before there is a bootstrap record.
     *
     * @param silent those of the visible that have not told their standing
     * @param withData those that have data from when they ran alone
     */
    static String toDraw(
            BootstrapRules rules,
            Collection<NodePlacement> visible,
            List<NodePlacement> silent,
            Collection<Voter> withData) {
        List<NodePlacement> founders = BootstrapRecord.founders(rules, visible, withData);
        List<NodeId> leftOut =
                withData.stream().map(Voter::node).filter(node -> !rules.mayFound(node)).toList();
        if (!leftOut.isEmpty()) {
            return "%s has data of its own and can't found the cluster: name it in cluster.founders"
                    .formatted(leftOut.getFirst());
        }
        if (withData.size() > 1) {
            return "more than one node has data of its own, and a cluster begins with that of one: "
                    + withData.stream().map(Voter::node).toList();
        }
        if (founders.size() < rules.size()) {
            List<NodeId> names = rules.founders().stream().sorted().toList();
            return "founding the cluster needs %d nodes%s; these are here: %s"
                    .formatted(rules.size(), names.isEmpty() ? "" : " of " + names, names(visible));
        }
        return silent.isEmpty()
                ? "waits for " + founders.getFirst().node() + " to found the cluster"
                : "waits for a word of " + names(silent);
    }

    /** Before the bootstrap record is in force. */
    static String toFound(BootstrapRecord bootstrapRecord, Set<Voter> holders) {
        String missing =
                bootstrapRecord.founders().stream()
                        .map(NodePlacement::voter)
                        .filter(voter -> !holders.contains(voter))
                        .map(Voter::toString)
                        .collect(Collectors.joining(", "));
        return "founding the cluster waits until these have stored its bootstrap record: "
                + missing;
    }

    private static List<NodeId> names(Collection<NodePlacement> homes) {
        return homes.stream().map(NodePlacement::node).sorted().toList();
    }
}
