package io.carillon.auth.acl;

import io.carillon.loop.AnyThread;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Compiled stored rules: the global ones, or those of a user or group. Immutable. */
@AnyThread
public final class RuleSet {
    public static final RuleSet EMPTY = new RuleSet("", List.of());

    /** Topic filters times client IDs. */
    private static final int SIZE_MAX = 10_000;

    final Rules rules;

    private RuleSet(String owner, List<Rule> compiled) {
        this(new Rules(owner, ", rule ", Map.of(), compiled));
    }

    private RuleSet(Rules rules) {
        this.rules = rules;
    }

    /** Decisions name the {@code owner}, such as "group meters". */
    public static RuleSet compile(String owner, List<RuleSpec> specs) throws AclException {
        List<Rule> compiled = new ArrayList<>();
        long size = 0;
        int number = 0;
        for (RuleSpec spec : specs) {
            size += (long) spec.topics().size() * Math.max(1, spec.clients().size());
            if (size > SIZE_MAX) {
                throw new AclException(
                        "more than 10,000 combinations of topic filter and client ID; use groups, %u and %c");
            }
            compiled.addAll(spec.compile(++number));
        }
        return compiled.isEmpty() ? EMPTY : new RuleSet(owner, compiled);
    }

    public RuleSet denyRules() {
        return rules.hasDenyRule() ? new RuleSet(rules.denyRules()) : EMPTY;
    }

    public boolean isEmpty() {
        return rules.count() == 0;
    }
}
