package io.carillon.auth.source;

import io.carillon.auth.Grant;
import io.carillon.auth.SourceRules;
import org.jspecify.annotations.Nullable;

/**
 * A source's answer about a login.
 *
 * @param detail for operators
 * @param rules that hold for the connection, or null
 */
public record LoginAnswer(Result result, String detail, Grant grant, @Nullable SourceRules rules) {
    /** {@link #IGNORE} leaves the decision to the next source. */
    public enum Result {
        ALLOW,
        DENY,
        IGNORE
    }

    public static LoginAnswer of(Result result, String detail) {
        return new LoginAnswer(result, detail, Grant.NONE, null);
    }

    public LoginAnswer asSuperuser(String source) {
        return new LoginAnswer(
                result,
                detail + ", superuser",
                grant,
                SourceRules.always(true, source + ": superuser"));
    }

    int weight() {
        return 1 + grant.attributes().size() + (rules == null ? 0 : rules.weight());
    }
}
