package io.carillon.topic;

import org.jspecify.annotations.Nullable;

/** A part of a shared subscription's members that is reached in one way, and how many they are. */
sealed interface Share permits PartyShare, RemoteShare {

    /** How many members it counts for. */
    int weight(Availability wanted);

    /**
     * Whom the next message of this share goes to.
     *
     * @param exclude who is not to get it, or null
     * @return null if there is nobody
     */
    @Nullable Target take(Availability wanted, @Nullable Subscriber exclude);
}
