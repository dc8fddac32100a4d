package io.carillon.peers.session;

import io.carillon.loop.Loop;
import io.carillon.session.SessionCommand;
import io.carillon.shard.api.AttachRequest;
import io.carillon.shard.api.Attached;
import io.carillon.shard.api.ClientChannel;
import org.jspecify.annotations.Nullable;

/**
 * A connection of this node that is a client's, or asks to be. It is known here as long as any
 * leader may have to hear of it. On its lane.
 */
final class Connection {
    /** Without its will once the client is in: the shard has that. Read by any thread. */
    private volatile AttachRequest request;

    private final boolean hasWill;
    private final long caller;
    private final int shard;
    private @Nullable Attached attached;

    /** Ends the asking for an answer to the attach. */
    Loop.@Nullable Timer patience;

    /** Run once when the attach is accepted, rejected or given up. */
    @Nullable Runnable onAnswer;

    @Nullable LeaderLink link;

    /** Whether a leader may have stored its CONNECT. */
    boolean sent;

    /** The number of the last link to another node that was lost, or 0. */
    long formerNumber;

    /** Set once the connection has ended, and the leader does not know it yet. */
    SessionCommand.@Nullable Detach ending;

    /** The latest one, repeated to each new leader. */
    SessionCommand.@Nullable Renew renewal;

    /** Whether the leader was told that the client takes no more. */
    boolean toldCongested;

    /** How often the connection has yet to answer that its leader has changed. */
    int changesUnanswered;

    /**
     * One that asks to be let in.
     *
     * @param caller what it is called, like no other connection of the cluster
     */
    Connection(AttachRequest request, long caller, int shard) {
        this.request = request;
        this.hasWill = request.will() != null;
        this.caller = caller;
        this.shard = shard;
    }

    AttachRequest request() {
        return request;
    }

    long caller() {
        return caller;
    }

    ClientChannel channel() {
        return request.channel();
    }

    int shard() {
        return shard;
    }

    boolean isAttached() {
        return attached != null;
    }

    void attached(Attached answer) {
        attached = answer;
        request = request.withoutWill();
        stopWaiting();
    }

    /** There is nothing more to wait for. */
    void stopWaiting() {
        Loop.Timer timer = patience;
        if (timer != null) {
            timer.cancel();
        }
        Runnable answered = onAnswer;
        onAnswer = null;
        if (answered != null) {
            answered.run();
        }
    }

    long attachment() {
        return attached == null ? 0 : attached.attachment();
    }

    boolean hasWill() {
        return hasWill;
    }

    boolean isDurable() {
        return attached != null && attached.durable();
    }

    /** True if the shard has a row of it. */
    boolean isStored() {
        return isDurable() || hasWill;
    }
}
