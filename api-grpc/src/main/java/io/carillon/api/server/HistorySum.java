package io.carillon.api.server;

import io.carillon.api.between.NodeAnswer;
import io.carillon.api.v1.History;
import io.carillon.api.v1.History.Sample;
import java.util.List;
import java.util.TreeMap;

/** Adds up the samples that the nodes took at the same times. */
final class HistorySum {
    private HistorySum() {}

    static History of(NodeFanOut.Said said) {
        TreeMap<Long, Sample> sums = new TreeMap<>();
        long lastOfAll = Long.MAX_VALUE;
        for (NodeAnswer answer : said.answers().values()) {
            List<Sample> samples = answer.getHistory().getSamplesList();
            samples.forEach(each -> sums.merge(each.getTime().getSeconds(), each, HistorySum::add));
            if (!samples.isEmpty()) { // a sum that some node has yet to take part in would be a dip
                lastOfAll = Math.min(lastOfAll, samples.getLast().getTime().getSeconds());
            }
        }
        return History.newBuilder()
                .addAllSamples(sums.headMap(lastOfAll, true).values())
                .addAllMissingNodes(said.refusals().keySet())
                .build();
    }

    private static Sample add(Sample a, Sample b) {
        return a.toBuilder()
                .setConnections(a.getConnections() + b.getConnections())
                .setMessagesInPerSecond(a.getMessagesInPerSecond() + b.getMessagesInPerSecond())
                .setMessagesOutPerSecond(a.getMessagesOutPerSecond() + b.getMessagesOutPerSecond())
                .setDroppedPerSecond(a.getDroppedPerSecond() + b.getDroppedPerSecond())
                .build();
    }
}
