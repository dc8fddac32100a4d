package io.carillon.shard.lifecycle;

import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.shard.api.AttachRequest;
import io.carillon.shard.state.ShardContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds back who asks to be let in until all nodes have announced the connections that former
 * leaders let in: what is not stored of them nobody else knows. A node that does not answer is
 * waited for as long as it may go on by its lease. Bounded by the clients that connect, and the
 * nodes that ask, within that time. On the shard's loop.
 */
public final class ReattachBarrier {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.shard");

    private final ShardContext shard;
    private final Consumer<AttachRequest> admission;
    private final Consumer<Boolean> answered;
    private final List<AttachRequest> waiting = new ArrayList<>();

    private final List<Runnable> afterwards = new ArrayList<>();

    /** Cleared at the end: a call that is never answered must not keep the sessions in memory. */
    private AtomicReference<@Nullable Runnable> onAnswer = new AtomicReference<>();

    private int calls;
    private boolean over;

    /**
     * @param admission gets who was held back, in its order
     * @param answered told whether all nodes have answered; before those are let in
     */
    public ReattachBarrier(
            ShardContext shard, Consumer<AttachRequest> admission, Consumer<Boolean> answered) {
        this.shard = shard;
        this.answered = answered;
        this.admission = admission;
    }

    /** Connections have to announce themselves, or to do so again. */
    public void call() {
        int call = ++calls;
        over = false;
        answered.accept(false);
        AtomicReference<@Nullable Runnable> pending =
                new AtomicReference<>(() -> shard.later(() -> answered(call)));
        onAnswer = pending;
        shard.routeAnnouncer()
                .awaitReattach(
                        shard.number(),
                        () -> Optional.ofNullable(pending.get()).ifPresent(Runnable::run));
        shard.schedule(TakeoverBarrier.millisMax(shard), () -> timeOut(call));
    }

    private void timeOut(int call) {
        if (call == calls && !over) {
            shard.metrics().reattachTimeouts.increment();
            LOG.warn(
                    "shard {}: a node has not reported its connections in time; accepting new ones without it. Check for an overloaded or unreachable node",
                    shard.number());
            finish(call);
        }
    }

    private void answered(int call) {
        if (call == calls) {
            answered.accept(true);
            finish(call);
        }
    }

    private void finish(int call) {
        if (call == calls && !over) {
            over = true;
            taken().forEach(admission);
            List<Runnable> tasks = List.copyOf(afterwards);
            afterwards.clear();
            tasks.forEach(Runnable::run);
        }
    }

    /** Runs the task once it is over, behind those who were held back; never, if it is ended. */
    public void whenOver(Runnable task) {
        if (over) {
            task.run();
        } else {
            afterwards.add(task);
        }
    }

    /** All connections are known that there may be. */
    public boolean isOver() {
        return over;
    }

    public void hold(AttachRequest request) {
        waiting.add(request);
    }

    /** Nobody is let in here any more: those who wait are told so. */
    public void end(ReasonCode reason, String cause) {
        over = true;
        onAnswer.set(null);
        afterwards.clear();
        taken().forEach(each -> each.channel().refused(reason, cause));
    }

    private List<AttachRequest> taken() {
        List<AttachRequest> taken = List.copyOf(waiting);
        waiting.clear();

        return taken;
    }
}
