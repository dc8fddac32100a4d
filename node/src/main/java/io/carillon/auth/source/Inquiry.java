package io.carillon.auth.source;

import io.carillon.auth.AccessDecision;
import io.carillon.auth.ExternalRules;
import io.carillon.auth.Identity;
import io.carillon.auth.Operation;
import io.carillon.auth.SourceRules;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Collects the answers that one authorization needs. It keeps them, so no eviction can make it
 * pending again.
 */
public final class Inquiry implements ExternalRules {
    private final ClientDecisions owner;
    private final int invalidations;
    private final @Nullable SourceRules[] answers;
    private @Nullable Operation operation;
    private int missing;
    private AccessDecision decision = AccessDecision.pending("not asked yet");

    Inquiry(ClientDecisions owner) {
        this.owner = owner;
        invalidations = owner.chain().invalidations();
        answers = new @Nullable SourceRules[owner.chain().sources().size()];
    }

    /** Repeats the check with one more answer until it decides. */
    CompletableFuture<Inquiry> run(Identity client, Function<Identity, AccessDecision> check) {
        decision = check.apply(client.withExternal(this));
        if (!decision.isPending()) {
            return CompletableFuture.completedFuture(this);
        }
        return owner.chain()
                .sources()
                .get(missing)
                .rules(owner.values(client, Objects.requireNonNull(operation)))
                .thenCompose(
                        answer -> {
                            answers[missing] = answer;
                            return run(client, check);
                        });
    }

    @Override
    public @Nullable AccessDecision decide(
            Identity client, Operation asked, @Nullable AccessDecision file) {
        operation = asked;
        return owner.evaluate(
                client,
                asked,
                file,
                source -> {
                    missing = source;
                    return answers[source];
                });
    }

    public AccessDecision decision() {
        return decision;
    }

    /** Whether the caches were invalidated after it began. */
    public boolean isStale() {
        return invalidations != owner.chain().invalidations();
    }

    boolean isAbout(Operation other) {
        return other.equals(operation);
    }

    @Nullable SourceRules answer(int source) {
        return answers[source];
    }

    @Override
    public boolean grantsTopics() {
        return owner.grantsTopics();
    }

    @Override
    public boolean ordersFile() {
        return owner.ordersFile();
    }
}
