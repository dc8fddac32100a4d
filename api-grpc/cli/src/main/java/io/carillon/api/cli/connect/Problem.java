package io.carillon.api.cli.connect;

/**
 * Something that the caller can mend; the message names the cause and the next step. No stack
 * trace.
 */
public final class Problem extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Kind kind;

    /** The kinds of problem that scripts tell apart by the exit code. */
    public enum Kind {
        FAILED,
        WRONG_ARGUMENTS,
        NOT_FOUND,
        UNAVAILABLE,
        NOT_LOGGED_IN
    }

    public Problem(String message) {
        this(Kind.FAILED, message);
    }

    public Problem(Kind kind, String message) {
        super(message, null, false, false);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
