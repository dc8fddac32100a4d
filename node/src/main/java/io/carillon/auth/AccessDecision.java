package io.carillon.auth;

/**
 * An authorization decision with its reason.
 *
 * @param by what decides, such as {@code acl.yaml:12: allow publish plant/#}; empty where there are
 *     no rules
 */
public record AccessDecision(boolean allowed, String by) {
    /** No rule restricts the action. */
    public static final AccessDecision UNRESTRICTED = new AccessDecision(true, "");

    /** What decides, as the end of a sentence: with a space before it, or nothing. */
    public String inBrackets() {
        return by.isEmpty() ? "" : " (" + by + ")";
    }
}
