package io.carillon.cluster.interest;

import java.util.List;

/** A message between nodes about wanted strings. */
sealed interface Message {

    /**
     * The sources that the sender announces, all of them or those in doubt; the answer is {@link
     * Applied}.
     *
     * @param answerWanted the sender wants to be told the same, of all that the receiver speaks for
     */
    record States(List<State> states, boolean answerWanted) implements Message {}

    /** The state of a source, as of a version. */
    record State(SourceEpoch sourceEpoch, long version, Digest digest) {}

    /** Changes of one owner, each of which is a version, from {@code first} on. */
    record Changes(SourceEpoch sourceEpoch, long first, List<Change> changes) implements Message {}

    /** Precedes each {@link Answer}; see {@link Announcer#announceCovering}. */
    record Covering(SourceEpoch sourceEpoch, List<Change.Add> wants) implements Message {}

    /** Up to which versions the sender has applied everything. */
    record Applied(List<Position> positions) implements Message {}

    /** A version of an owner; 0 in a later source epoch if the one spoken of is over. */
    record Position(SourceEpoch sourceEpoch, long version) {
        /** Reports a complete copy in this epoch, without releasing any barrier. */
        static final long LOADED = 1;
    }

    /**
     * Asks whether the sender's copy of a range is right.
     *
     * @param id of the asker's choice; comes back with the answer
     * @param digest what the asker has
     */
    record Ask(SourceEpoch sourceEpoch, long id, Range range, Digest digest) implements Message {}

    /** The answer to an {@link Ask}, as of a version. */
    sealed interface Answer extends Message {
        SourceEpoch sourceEpoch();

        long id();

        long version();
    }

    /** The asker has it all. */
    record Same(SourceEpoch sourceEpoch, long id, long version) implements Answer {}

    /** All that is wanted in the range. */
    record Page(SourceEpoch sourceEpoch, long id, long version, List<Change.Add> wants)
            implements Answer {}

    /** The digests of the range's parts, whose prefix is longer by so many bits. */
    record Split(SourceEpoch sourceEpoch, long id, long version, int moreBits, List<Digest> parts)
            implements Answer {}
}
