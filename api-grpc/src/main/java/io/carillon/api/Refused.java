package io.carillon.api;

import com.google.rpc.Code;
import java.util.Map;

/**
 * A rejected request. The message is shown to people, and names the cause and the next step. Has no
 * stack trace.
 */
public final class Refused extends Exception {
    private static final long serialVersionUID = 1L;

    private final Code code;
    private final transient Map<String, String> facts;

    public Refused(Code code, String message) {
        this(code, message, Map.of());
    }

    /**
     * Adds details for programs.
     *
     * @param facts the metadata of google.rpc.ErrorInfo, with names in snake_case
     */
    public Refused(Code code, String message, Map<String, String> facts) {
        super(message, null, false, false);
        this.code = code;
        this.facts = Map.copyOf(facts);
    }

    public Code code() {
        return code;
    }

    public Map<String, String> facts() {
        return facts;
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
