package io.carillon.api.server;

import com.google.protobuf.Message;
import com.google.rpc.Code;
import io.carillon.api.BrokerControl;
import io.carillon.api.Envelopes;
import io.carillon.api.Refused;
import io.carillon.api.between.Coverage;
import io.carillon.api.between.NodeAnswer;
import io.carillon.api.between.NodeQuestion;
import io.grpc.Context;
import io.grpc.Deadline;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Asks nodes, all at once. Blocks; on virtual threads. */
public final class NodeFanOut {
    private static final long TIMEOUT_MILLIS = 5_000;
    private static final long LAST_ATTEMPT_MILLIS = 500;
    private static final Duration REPEAT_AFTER = Duration.ofMillis(50);
    private static final long OUTAGE_SECONDS = 10;

    /**
     * The answers of all nodes, by their names.
     *
     * @param refusals of those that have no answer, with the reason
     */
    public record Said(Map<String, NodeAnswer> answers, Map<String, Refused> refusals) {
        /**
         * This, unless no node can answer, however often it is asked.
         *
         * @throws Refused with what is wrong
         */
        public Said understood() throws Refused {
            for (Refused refusal : refusals.values()) {
                if (answers.isEmpty() || refusal.code() == Code.INVALID_ARGUMENT) {
                    throw refusal;
                }
            }
            return this;
        }

        /** Whether each node has said that it is not the one to ask. */
        private boolean isDeclinedByAll() {
            return answers.isEmpty() && hasNoFailure();
        }

        /** A node that loses a shard while it reads declines, which is no failure. */
        private boolean hasNoFailure() {
            return refusals.values().stream()
                    .allMatch(refusal -> refusal.code() == Code.FAILED_PRECONDITION);
        }

        /** Whether a leader handover can explain what is missing. */
        private boolean suggestsHandover(Predicate<Collection<NodeAnswer>> complete) {
            return refusals.isEmpty()
                    ? answers.size() > 1 && !complete.test(answers.values())
                    : !answers.isEmpty() && hasNoFailure();
        }
    }

    private final BrokerControl control;

    /** Until when each kind of request skips the wait for leaders, because its last one failed. */
    private final Map<NodeQuestion.QuestionCase, Deadline> outages = new ConcurrentHashMap<>();

    public NodeFanOut(BrokerControl control) {
        this.control = control;
    }

    public String self() {
        return control.self();
    }

    /** The names of all nodes, in reach or not. */
    public List<String> names() {
        return control.nodes();
    }

    /** Asks one node; waits five seconds at most, and no longer than the caller does. */
    public NodeAnswer ask(String node, Message request) throws Refused {
        return control.ask(node, Envelopes.request(request), timeoutMillis());
    }

    /** Asks all nodes the same; takes as long as the slowest, with the same limit. */
    public Said ask(Message request) {
        return ask(request, timeoutMillis());
    }

    /** The same with a limit of its own. */
    public Said ask(Message request, long timeoutMillis) {
        NodeQuestion question = Envelopes.request(request);
        Map<String, Future<NodeAnswer>> asked = new LinkedHashMap<>();
        try (ExecutorService askers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (String node : control.nodes()) {
                asked.put(node, askers.submit(() -> control.ask(node, question, timeoutMillis)));
            }
        } // all have answered by here
        Map<String, NodeAnswer> answers = new TreeMap<>();
        Map<String, Refused> refusals = new TreeMap<>();
        asked.forEach((node, answer) -> take(node, answer, answers, refusals));
        return new Said(answers, refusals);
    }

    /**
     * Asks all nodes again while their answers are of that kind. Gives up with the last ones after
     * half of the time limit, so that a caller with a deadline still learns the reason.
     */
    public Said askWhile(Message request, Predicate<Said> tooEarly) {
        return askWhile(() -> request, tooEarly);
    }

    /** The same with a request that changes between attempts; tests each response once. */
    Said askWhile(Supplier<? extends Message> request, Predicate<Said> tooEarly) {
        Deadline end = Deadline.after(timeoutMillis() / 2, TimeUnit.MILLISECONDS);
        return repeat(() -> ask(request.get()), tooEarly, end);
    }

    /** The same until a deadline, which the last attempt exceeds by half a second at most. */
    public Said askWhile(Message request, Predicate<Said> tooEarly, Deadline end) {
        return repeat(
                () ->
                        ask(
                                request,
                                Math.clamp(
                                        end.timeRemaining(TimeUnit.MILLISECONDS),
                                        LAST_ATTEMPT_MILLIS,
                                        TIMEOUT_MILLIS)),
                tooEarly,
                end);
    }

    private static Said repeat(Supplier<Said> attempt, Predicate<Said> tooEarly, Deadline end) {
        Said said = attempt.get();
        while (tooEarly.test(said) && !end.isExpired() && !Context.current().isCancelled()) {
            try {
                Thread.sleep(REPEAT_AFTER);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                break;
            }
            said = attempt.get();
        }
        return said;
    }

    private static long timeoutMillis() {
        Deadline deadline = Context.current().getDeadline();
        return deadline == null
                ? TIMEOUT_MILLIS
                : Math.clamp(deadline.timeRemaining(TimeUnit.MILLISECONDS), 1, TIMEOUT_MILLIS);
    }

    /**
     * Asks for what one node has, such as a connection. The others refuse with FAILED_PRECONDITION.
     *
     * @param nowhere thrown if all do
     * @throws Refused what that node says; UNAVAILABLE if it may be one that does not answer
     */
    public NodeAnswer askHolder(Message request, Refused nowhere) throws Refused {
        return holdersAnswer(ask(request), nowhere);
    }

    /** The same for the leader of a shard. Waits while the shard goes from one to the next. */
    public NodeAnswer askLeader(Message request, Refused nobodyLeads) throws Refused {
        return holdersAnswer(askWhile(request, Said::isDeclinedByAll), nobodyLeads);
    }

    /**
     * Sends an idempotent request to all nodes, and repeats it briefly during a leader handover. It
     * does not wait if a node is unreachable, nor again for each page of a listing.
     *
     * @param complete whether all the leaders that the caller needs have responded
     */
    public Said askLeaders(Message request, Predicate<Collection<NodeAnswer>> complete) {
        NodeQuestion.QuestionCase kind = Envelopes.request(request).getQuestionCase();
        Deadline outage = outages.get(kind);
        if (outage != null && !outage.isExpired()) {
            return ask(request);
        }
        Said last = askWhile(request, responses -> responses.suggestsHandover(complete));
        if (last.suggestsHandover(complete) && !Context.current().isCancelled()) {
            outages.put(kind, Deadline.after(OUTAGE_SECONDS, TimeUnit.SECONDS));
        }
        return last;
    }

    /** Like {@link #askLeaders}, for a request that needs every shard. */
    public Said askAllShards(Message request, Function<NodeAnswer, Coverage> coverage) {
        return askLeaders(request, responses -> coverAllShards(responses, coverage));
    }

    static boolean coverAllShards(
            Collection<NodeAnswer> responses, Function<NodeAnswer, Coverage> coverage) {
        Set<Integer> led = new HashSet<>();
        int shards = 1;
        for (NodeAnswer response : responses) {
            Coverage part = coverage.apply(response);
            led.addAll(part.getLedList());
            shards = Math.max(shards, part.getShards());
        }
        return led.size() >= shards;
    }

    private static NodeAnswer holdersAnswer(Said said, Refused nowhere) throws Refused {
        for (NodeAnswer answer : said.answers().values()) {
            return answer;
        }
        Refused reason = nowhere;
        for (Refused refusal : said.refusals().values()) {
            switch (refusal.code()) {
                case FAILED_PRECONDITION -> {}
                case UNAVAILABLE, DEADLINE_EXCEEDED -> reason = refusal;
                default -> throw refusal;
            }
        }
        throw reason;
    }

    private static void take(
            String node,
            Future<NodeAnswer> answer,
            Map<String, NodeAnswer> answers,
            Map<String, Refused> refusals) {
        try {
            answers.put(node, answer.get());
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof Refused refused)) {
                throw new IllegalStateException("node " + node + " is unreachable", e.getCause());
            }
            refusals.put(node, refused);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for other nodes", e);
        }
    }
}
