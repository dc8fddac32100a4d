package io.carillon.auth.source;

import io.carillon.auth.Proof;
import io.carillon.auth.SourceRules;
import io.carillon.config.auth.SourceConfig;
import org.jspecify.annotations.Nullable;

/** A login that a source has accepted, with the rules that it returned. */
record SourceProof(SourceConfig source, @Nullable SourceRules rules) implements Proof {
    @Override
    public @Nullable String whyWithdrawn() {
        return null;
    }

    @Override
    public boolean isFromSource() {
        return true;
    }
}
