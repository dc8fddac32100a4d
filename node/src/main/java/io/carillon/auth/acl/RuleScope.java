package io.carillon.auth.acl;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The topics that a rule covers for one client.
 *
 * @param rule its text without its position, so that a moved rule stays equal
 */
public record RuleScope(String rule, String filter) {
    static Stream<RuleScope> of(String rule, @Nullable String filter) {
        return filter == null
                ? Stream.empty()
                : Stream.of(new RuleScope(rule, filter.replaceFirst("^\\$share/[^/]*/(?=.)", "")));
    }
}
