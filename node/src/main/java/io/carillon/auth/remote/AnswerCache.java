package io.carillon.auth.remote;

import io.carillon.loop.AnyThread;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Answers of the last while, by question; when it is full the oldest go. */
@AnyThread
public final class AnswerCache<T> {
    private record Kept<T>(T answer, long sinceNanos) {}

    private final long ageNanosMax;
    private final LongSupplier nanoTime;
    private final Map<String, Kept<T>> answers;

    /**
     * An empty cache.
     *
     * @param ageNanosMax 0 to keep nothing
     */
    public AnswerCache(long ageNanosMax, int entriesMax, LongSupplier nanoTime) {
        this.ageNanosMax = ageNanosMax;
        this.nanoTime = nanoTime;
        this.answers =
                new LinkedHashMap<>() {
                    private static final long serialVersionUID = 1L;

                    @Override
                    protected boolean removeEldestEntry(Map.Entry<String, Kept<T>> eldest) {
                        return size() > entriesMax;
                    }
                };
    }

    public synchronized @Nullable T find(String question) {
        Kept<T> kept = answers.get(question);
        return kept != null && nanoTime.getAsLong() - kept.sinceNanos < ageNanosMax
                ? kept.answer
                : null;
    }

    public synchronized void remove(String question) {
        answers.remove(question);
    }

    public synchronized void keep(String question, T answer) {
        if (ageNanosMax > 0) {
            // Anew, so that the order is that of age.
            answers.remove(question);
            answers.put(question, new Kept<>(answer, nanoTime.getAsLong()));
        }
    }
}
