package io.carillon.cluster.link.outbound;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.link.frame.Answer;
import io.carillon.cluster.link.message.Call;
import io.carillon.cluster.link.message.CallFailed;
import io.carillon.cluster.link.peer.LinkCounters;
import io.carillon.loop.Loop;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** The open calls to one peer, up to a limit. On the links' loop, unless noted otherwise. */
public final class Calls {
    private final NodeId peer;
    private final Loop loop;
    private final int openMax;
    private final LinkCounters counters;
    private final AtomicInteger open = new AtomicInteger();
    private final Map<Long, Call> sent = new HashMap<>();
    private long lastId;

    public Calls(NodeId peer, Loop loop, int openMax, LinkCounters counters) {
        this.peer = peer;
        this.loop = loop;
        this.openMax = openMax;
        this.counters = counters;
    }

    /** Returns a new call, or null if too many are open. Any thread. */
    public @Nullable Call begin() {
        counters.calls.increment();
        if (open.incrementAndGet() > openMax) {
            open.decrementAndGet();
            return null;
        }
        return new Call();
    }

    /** Releases a call that was begun but cannot be sent. Any thread. */
    public void abandon() {
        open.decrementAndGet();
    }

    /** Counts a call that fails at once, and returns its result. Any thread. */
    public CompletableFuture<byte[]> failed(CallFailed.Reason reason, String why) {
        counters.callsFailed.increment();
        return CompletableFuture.failedFuture(new CallFailed(reason, peer, why));
    }

    public int open() {
        return open.get();
    }

    void limit(Call call, long timeoutMillis) {
        if (!call.isFinished()) {
            String why = "no response within " + timeoutMillis + " ms";
            call.endsBy(
                    loop.schedule(timeoutMillis, () -> fail(call, CallFailed.Reason.TIMEOUT, why)));
        }
    }

    /** Numbers a call that is about to be sent. Returns false if it has already ended. */
    boolean sending(Call call) {
        if (call.isFinished()) {
            return false;
        }
        call.numbered(++lastId);
        sent.put(lastId, call);
        return true;
    }

    void answered(Answer answer) {
        Call call = sent.get(answer.id());
        if (call == null) {
            return; // the call has already ended
        }
        if (answer.ok()) {
            if (finish(call)) {
                call.result().complete(answer.body());
            }
        } else {
            String why = new String(answer.body(), StandardCharsets.UTF_8);
            fail(call, CallFailed.Reason.REFUSED, why);
        }
    }

    void fail(Call call, CallFailed.Reason reason, String why) {
        if (finish(call)) {
            counters.callsFailed.increment();
            call.result().completeExceptionally(new CallFailed(reason, peer, why));
        }
    }

    /** Fails all calls that have been sent, because no response can arrive any more. */
    void failSent(String why) {
        for (Call each : List.copyOf(sent.values())) {
            fail(each, CallFailed.Reason.DOWN, why);
        }
    }

    private boolean finish(Call call) {
        if (!call.finish()) {
            return false;
        }
        sent.remove(call.id());
        open.decrementAndGet();
        return true;
    }
}
