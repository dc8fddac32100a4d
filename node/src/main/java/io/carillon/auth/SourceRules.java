package io.carillon.auth;

import io.carillon.loop.AnyThread;
import org.jspecify.annotations.Nullable;

/** What a source has returned about topics: one verdict, or a list of rules. Immutable. */
@AnyThread
@FunctionalInterface
public interface SourceRules {
    SourceRules NONE = (_, _) -> null;

    /** Null for no opinion. */
    @Nullable AccessDecision decide(Identity client, Operation operation);

    /** Its size in cache entries. */
    default int weight() {
        return 1;
    }

    /** The same decision for every topic. */
    record Constant(AccessDecision decision) implements SourceRules {
        @Override
        public AccessDecision decide(Identity client, Operation operation) {
            return decision;
        }
    }

    static SourceRules always(boolean allowed, String by) {
        return new Constant(new AccessDecision(allowed, by));
    }

    static SourceRules superuser(String source) {
        return always(true, source + ": superuser");
    }
}
