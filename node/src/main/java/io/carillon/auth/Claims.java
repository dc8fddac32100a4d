package io.carillon.auth;

import io.carillon.mqtt.packet.InvalidTopic;
import io.carillon.mqtt.packet.TopicFilter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A trusted party's statements about a client: a JSON object, such as the claims of a token. What
 * is there and has the wrong form is an error, and never as if it were absent.
 */
public record Claims(Map<String, ?> values) {
    /** The year 9999: a bound that keeps sums with it from overflowing. */
    private static final double SECONDS_MAX = 253_402_300_800.0;

    /**
     * The text under a name; null if there is none.
     *
     * @throws AuthException if it is not text, or blank
     */
    public @Nullable String text(String name) throws AuthException {
        Object value = find(name);
        if (value == null) {
            return null;
        }
        if (value instanceof String text && !text.isBlank()) {
            return text;
        }
        throw new AuthException(name + " is not text");
    }

    /**
     * The words under a name: a list, or one text with spaces between them, as OAuth writes scopes.
     *
     * @throws AuthException if it is neither
     */
    public Set<String> words(String name) throws AuthException {
        Object value = find(name);
        return value instanceof String text
                ? Set.copyOf(text.isBlank() ? List.of() : List.of(text.strip().split("\\s+")))
                : Set.copyOf(list(name, value));
    }

    /**
     * The topic filters under a name: a list, or a single one. None if there is nothing: who is to
     * say which topics, and doesn't, allows none.
     *
     * @throws AuthException if it is neither, or one is not a topic filter
     */
    public List<TopicFilter> filters(String name) throws AuthException {
        Object value = find(name);
        List<TopicFilter> filters = new ArrayList<>();
        for (String text : value instanceof String one ? List.of(one) : list(name, value)) {
            try {
                filters.add(TopicFilter.of(text));
            } catch (InvalidTopic e) {
                throw new AuthException(
                        name + " contains an invalid topic filter: " + e.getMessage(), e);
            }
        }
        return filters;
    }

    /**
     * The moment under a name, in seconds since the epoch; null if there is none.
     *
     * @throws AuthException if it is no number
     */
    public @Nullable Instant instant(String name) throws AuthException {
        Object value = find(name);
        if (value == null) {
            return null;
        }
        if (value instanceof Number seconds && Math.abs(seconds.doubleValue()) < SECONDS_MAX) {
            return Instant.ofEpochSecond(seconds.longValue());
        }
        throw new AuthException(name + " is not a number of seconds since 1970");
    }

    /** Like {@link #text}, but empty for any other value. */
    public Optional<String> textIfAny(String name) {
        return find(name) instanceof String text && !text.isBlank()
                ? Optional.of(text)
                : Optional.empty();
    }

    public boolean has(String name) {
        return find(name) != null;
    }

    private static List<String> list(String name, @Nullable Object value) throws AuthException {
        if (value == null) {
            return List.of();
        }
        if (!(value instanceof List<?> elements)) {
            throw new AuthException(name + " is neither a list nor text");
        }
        List<String> texts = new ArrayList<>();
        for (Object element : elements) {
            if (!(element instanceof String text)) {
                throw new AuthException(name + " contains a value that is not text");
            }
            texts.add(text);
        }
        return texts;
    }

    /** By the whole name first: names may be URLs, which have dots that lead nowhere. */
    private @Nullable Object find(String name) {
        Object whole = values.get(name);
        if (whole != null) {
            return whole;
        }
        Object at = values;
        for (String part : name.split("\\.", -1)) {
            if (!(at instanceof Map<?, ?> object)) {
                return null;
            }
            at = object.get(part);
        }
        return at;
    }
}
