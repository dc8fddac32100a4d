package io.carillon.integration.sink;

import io.carillon.integration.rule.SinkRule;
import io.carillon.integration.sink.api.Position;
import io.carillon.integration.sink.api.RecordRefused;
import io.carillon.integration.sink.api.Screening;
import io.carillon.integration.sink.api.SinkMessage;
import io.carillon.integration.sink.api.SinkTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;

/**
 * A target that takes a rule's inputs, and writes their outputs. So batches, retries and dead
 * letters deal only with inputs, and one rejected output rejects its input.
 *
 * @param sent for a target without batches, how many outputs of an unfinished input it has, by
 *     sequence number. It outlives the connection, so that a rate limit cannot starve a large split
 */
record RuleTarget(
        SinkRule rule, SinkTarget target, boolean takesBatches, NavigableMap<Long, Integer> sent)
        implements SinkTarget {

    /** Each probe can leave an input unfinished. So many take about 1 MB. */
    private static final int UNFINISHED_MAX = 16_384;

    private List<SinkMessage> outputs(SinkMessage input) throws RecordRefused {
        List<SinkMessage> known = input.outputs();
        return known != null ? known : rule.apply(input).outputs();
    }

    @Override
    public String write(List<SinkMessage> inputs, Map<String, Long> offsets)
            throws RecordRefused, IOException {
        // These are the queue's oldest inputs, so earlier ones have expired or were dropped.
        sent.headMap(inputs.getFirst().queued().seq()).clear();
        return writeOutputs(inputs, offsets);
    }

    private String writeOutputs(List<SinkMessage> inputs, Map<String, Long> offsets)
            throws RecordRefused, IOException {
        List<SinkMessage> outputs = new ArrayList<>();
        for (SinkMessage input : inputs) {
            outputs.addAll(outputs(input));
        }
        if (outputs.isEmpty()) {
            return "the rule has no output for this message, so nothing was written";
        }
        try {
            return takesBatches || outputs.size() == 1
                    ? target.write(outputs, offsets)
                    : writeEach(outputs);
        } catch (RecordRefused e) {
            throw e.ofInputs(byInput(e.screening(), List.of()));
        }
    }

    /** Writes the outputs of one input, unless one of them cannot even be sent. */
    private String writeEach(List<SinkMessage> outputs) throws RecordRefused, IOException {
        long seq = outputs.getFirst().queued().seq();
        int from = sent.getOrDefault(seq, 0);
        List<RecordRefused> refused = from == 0 ? target.screen(outputs).refused() : List.of();
        if (!refused.isEmpty()) {
            throw refused.getFirst();
        }
        String answer = "";
        for (int i = from; i < outputs.size(); i++) {
            answer = target.write(List.of(outputs.get(i)), Map.of());
            sent.put(seq, i + 1);
        }
        sent.remove(seq);
        return answer;
    }

    @Override
    public void probe(SinkMessage input) throws RecordRefused, IOException {
        List<SinkMessage> outputs = outputs(input);
        if (outputs.isEmpty()) {
            throw new RecordRefused("the rule has no output for this message", input);
        }
        if (!isTransactional()) {
            if (outputs.size() > 1
                    && sent.size() >= UNFINISHED_MAX
                    && !sent.containsKey(input.queued().seq())) {
                throw new RecordRefused("too many splits are partly written", input);
            }
            writeOutputs(List.of(input), Map.of());
            return;
        }
        try {
            target.probe(outputs.getFirst());
        } catch (RecordRefused e) {
            throw e.ofInputs(Screening.NONE);
        }
    }

    @Override
    public Screening screen(List<SinkMessage> inputs) throws IOException {
        return screen(inputs, false);
    }

    @Override
    public Screening screenWritten(List<SinkMessage> inputs) throws IOException {
        return screen(inputs, true);
    }

    private Screening screen(List<SinkMessage> inputs, boolean written) throws IOException {
        List<SinkMessage> outputs = new ArrayList<>();
        Screening failed = Screening.locally(inputs, each -> outputs.addAll(outputs(each)));
        if (outputs.isEmpty()) {
            return failed;
        }
        return byInput(
                written ? target.screenWritten(outputs) : target.screen(outputs), failed.refused());
    }

    private static Screening byInput(Screening ofOutputs, List<RecordRefused> ofInputs) {
        Map<SinkMessage, RecordRefused> first = new HashMap<>();
        ofInputs.forEach(each -> first.put(each.requireCulprit(), each));
        for (RecordRefused each : ofOutputs.refused()) {
            first.putIfAbsent(each.requireCulprit().input(), each.ofInputs(Screening.NONE));
        }
        List<RecordRefused> refused = new ArrayList<>(first.values());
        refused.sort(Comparator.comparingLong(each -> each.requireCulprit().queued().seq()));
        return new Screening(refused, ofOutputs.rest());
    }

    @Override
    public Optional<Position> position() {
        return target.position();
    }

    @Override
    public Map<String, Long> offsets() {
        return target.offsets();
    }

    @Override
    public boolean isTransactional() {
        return target.isTransactional();
    }

    @Override
    public void close() {
        target.close();
    }
}
