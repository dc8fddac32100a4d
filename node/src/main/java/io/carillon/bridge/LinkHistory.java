package io.carillon.bridge;

/** What a {@link Link} leaves to the next one of its bridge. */
final class LinkHistory {
    final BridgeBit bridgeBit;
    final StallAllowance stalls = new StallAllowance();

    // Whether each broker has acknowledged the subscriptions of this configuration.
    boolean subscribedLocally;
    boolean subscribedRemotely;

    /** Whether the remote broker has begun a session that no link has used yet. */
    boolean newRemoteSession;

    long roundTripMillis;
    long windowBytes = ByteWindow.INITIAL_BYTES;

    LinkHistory(boolean v5) {
        bridgeBit = new BridgeBit(!v5);
    }
}
