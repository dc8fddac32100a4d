package io.carillon.logging;

import io.carillon.config.schema.Masking;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Takes secrets out of what is logged. At their lower levels libraries tell what they send and
 * receive: the headers of gRPC and HTTP with their tokens, and frames byte by byte, in which
 * passwords are. Clients decide on parts of many lines, so each pattern takes time in proportion to
 * the line.
 */
final class Redaction {

    /** Each keeps its first group. */
    private static final List<Pattern> SECRETS =
            List.of(
                    // Headers, as `name: value` and `name=value`.
                    Pattern.compile(
                            "(?i)\\b((?:(?:proxy-)?authorization|(?:set-)?cookie"
                                    + "|x-[a-z0-9-]{0,32}?(?:key|token|secret))\\s*+[:=]\\s*+)"
                                    + "[^,\\]\\r\\n]++"),
                    Pattern.compile("(?i)\\b((?:bearer|basic) +)[\\w.~+/=-]{16,}+"),
                    // Tokens by their form: ours for this host, and JWT.
                    Pattern.compile("(\\bcarillon-local-)[\\w-]++"),
                    Pattern.compile("()(?<![\\w-])eyJ[\\w-]++\\.[\\w-]++\\.[\\w-]*+"),
                    // Frames of HTTP/2.
                    Pattern.compile("(\\bbytes=)\\p{XDigit}++"),
                    // Settings and queries, and the same in JSON.
                    Pattern.compile(
                            "(?i)((?:password|passwd|secret|credentials?|access_token)=)"
                                    + "[^\\s,;&)}\\]]++"),
                    Pattern.compile(
                            "(?i)((?:password|passwd|secret|credentials?|token)\"\\s*+:\\s*+\")"
                                    + "[^\"]++"),

                    // Keys.
                    Pattern.compile("(-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----)[^-]++"),
                    Pattern.compile("(\\bMaster-Key:)\\p{XDigit}++"));

    private Redaction() {}

    /** The text with a mask in place of each secret. */
    static String of(String text) {
        String clean = Masking.urlsIn(text);
        for (Pattern each : SECRETS) {
            Matcher secret = each.matcher(clean);
            if (secret.find()) {
                clean = secret.replaceAll("$1" + Matcher.quoteReplacement(Masking.MASK));
            }
        }
        return clean;
    }
}
