package io.carillon.cluster.link.frame;

/** The first byte of a frame. Numbers are big-endian throughout. */
public final class FrameType {
    static final byte HELLO = 1;
    static final byte WELCOME = 2;
    static final byte REFUSAL = 3;
    static final byte ACK = 4;

    /** Messages from the dialing node; see {@code MessagesFrame}. */
    public static final byte MESSAGES = 5;

    /** Responses from the accepting node; see {@link AnswersFrame}. */
    public static final byte ANSWERS = 6;

    /**
     * The dialing node's heartbeat. The accepting node responds with {@link #AGREED} if it agrees.
     */
    static final byte BEAT = 7;

    static final byte AGREED = 8;

    /** A part of a large frame; see {@link PartFrame}. */
    static final byte PART = 9;

    private FrameType() {}
}
