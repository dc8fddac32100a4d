package io.carillon.api.cli.connect;

/**
 * An error that the user can fix. The message names the cause and the next step. Has no stack
 * trace.
 */
public final class Problem extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Kind kind;

    /** The kinds of error, which have different exit codes. */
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
