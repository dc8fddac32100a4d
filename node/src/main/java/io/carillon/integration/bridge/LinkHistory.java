package io.carillon.integration.bridge;

import java.util.LinkedHashSet;
import java.util.Set;

/** The state that a bridge keeps from one {@link BridgeLink} to the next. */
final class LinkHistory {
    final BridgeHint hint = new BridgeHint();
    final StallAllowance stalls = new StallAllowance();
    final RetainedMirror mirror;
    final RetainedResend resend;

    /** The additional filters of a fetch that the remote session may still have. */
    final Set<String> lookedUp = new LinkedHashSet<>();

    /** Whether the remote broker allows only the configured spelling of a wildcard filter. */
    boolean rejectsOtherFilters;

    /** Whether the remote broker has acknowledged the subscriptions of this configuration. */
    boolean subscribedRemotely;

    /**
     * Whether the remote broker has probably acknowledged the subscriptions, in this run of the
     * bridge or an earlier one.
     */
    boolean established;

    /** Whether the remote broker has begun a session that no link has used yet. */
    boolean newRemoteSession;

    int interruptedFetches;
    long roundTripMillis;
    long windowBytes = BridgeWindow.INITIAL_BYTES;

    /** The outgoing queue, as last seen. */
    BridgeHost.Backlog backlog = BridgeHost.Backlog.NONE;

    LinkHistory(Setup setup, IncomingTopics incoming, LoopMark mark) {
        mirror = new RetainedMirror(incoming, mark);
        resend = new RetainedResend(setup, incoming);
    }

    /** The bridge's session has the configured filters, so it has run before. */
    void inherited() {
        established = true;
        mirror.restart(true);
        resend.inherited();
    }

    void queueIs(BridgeHost.Backlog size) {
        backlog = size;
        if (resend.overflows(size)) {
            mirror.queueOverflowed();
        }
    }

    void newSession(boolean local) {
        newRemoteSession |= !local;
        resend.newSession(local);
        mirror.remoteIsIncomplete();
        if (!local) {
            mirror.remoteSessionBegan();
        }
    }
}
