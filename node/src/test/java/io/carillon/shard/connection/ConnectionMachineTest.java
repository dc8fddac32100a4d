package io.carillon.shard.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.shard.connection.ConnectionMachine.Action;
import io.carillon.shard.connection.ConnectionMachine.Effect;
import io.carillon.shard.connection.ConnectionModel.Options;
import io.carillon.shard.connection.ConnectionState.Phase;
import io.carillon.shard.connection.ConnectionState.WillState;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ConnectionMachineTest {
    private static final List<WillState> WILLS =
            List.of(WillState.NONE, WillState.ARMED, WillState.DELAYED);

    private static final List<Options> ALL =
            WILLS.stream()
                    .flatMap(will -> Stream.of(new Options(will, true), new Options(will, false)))
                    .toList();

    private final Set<WillState> reached = EnumSet.noneOf(WillState.class);

    private record History(ConnectionModel model, History before) {
        @Override
        public String toString() {
            return (before == null ? "" : before) + "\n" + model;
        }
    }

    @Test
    @Tag("slow")
    void everyHistoryOfThreeConnectionsAndTwoLeaderChangesKeepsTheGuarantees() {
        searchEndingWith(
                List.of(new Options(WillState.DELAYED, true), new Options(WillState.NONE, false)));
    }

    @Test
    @Tag("soak")
    void soDoesEveryKindOfThirdConnection() {
        searchEndingWith(ALL);
    }

    private void searchEndingWith(List<Options> thirds) {
        for (WillState first : WILLS) {
            for (Options second : ALL) {
                for (Options third : thirds) {
                    search(List.of(new Options(first, true), second, third));
                }
            }
        }
        assertEquals(EnumSet.allOf(WillState.class), reached);
    }

    private void search(List<Options> options) {
        Set<String> seen = new HashSet<>();
        Queue<History> open =
                new ArrayDeque<>(List.of(new History(new ConnectionModel(options), null)));
        for (History history = open.poll(); history != null; history = open.poll()) {
            ConnectionModel model = history.model();
            model.memory().forEach(each -> reached.add(each.will()));
            try {
                List<Consumer<ConnectionModel>> moves = model.progress();
                if (moves.isEmpty()) {
                    model.checkAtRest();
                }
                moves.addAll(model.accidents());
                for (Consumer<ConnectionModel> move : moves) {
                    ConnectionModel next = new ConnectionModel(model);
                    move.accept(next);
                    if (seen.add(next.key())) {
                        open.add(new History(next, history));
                    }
                }
            } catch (AssertionError e) {
                throw new AssertionError(e.getMessage() + " with " + options + history, e);
            }
        }
    }

    @Test
    void aSensorThatTakesNothingOverPublishesAfterTheDueWill() {
        var waiting =
                ConnectionMachine.next(
                        List.of(new ConnectionState(1, Phase.ENDED, WillState.DUE)),
                        new ConnectionEvent.Declined(2));
        assertEquals(List.of(), waiting.effects());
        assertEquals(
                List.of(new Effect(Action.DISMISS, 2)),
                ConnectionMachine.next(waiting.connections(), new ConnectionEvent.WillFinished(1))
                        .effects());
    }

    @Test
    void onlyTheLatestSpentWillsOfAClientAreKept() {
        List<ConnectionState> spent =
                LongStream.rangeClosed(1, 20)
                        .mapToObj(id -> new ConnectionState(id, Phase.ENDED, WillState.SPENT))
                        .toList();
        assertEquals(
                spent.subList(12, 20),
                ConnectionMachine.next(spent, ConnectionEvent.Plain.LOADED).connections());
    }
}
