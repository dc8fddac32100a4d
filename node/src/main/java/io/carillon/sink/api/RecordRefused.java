package io.carillon.sink.api;

import org.jspecify.annotations.Nullable;

/** A message that a target will never take. */
public final class RecordRefused extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient @Nullable SinkMessage culprit;

    /**
     * @param culprit null if the target does not say which one it is
     */
    public RecordRefused(String reason, @Nullable SinkMessage culprit) {
        super(reason, null, false, false);
        this.culprit = culprit;
    }

    public @Nullable SinkMessage culprit() {
        return culprit;
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
