package io.carillon.config.schema;

import java.util.List;

/** The type of a key: reads a value from its text, and writes it in its canonical form. */
public interface ValueType<T> {

    /**
     * The value of a text, without white space around it.
     *
     * @throws InvalidValue if the key does not take it; the message names the text and what it
     *     takes
     */
    T parse(String text) throws InvalidValue;

    /** The text that {@link #parse} reads as this value again. */
    String format(T value);

    /** Like {@link #format}, with any secret part masked. */
    default String display(T value) {
        return Masking.urlsIn(format(value));
    }

    /** What it takes, for people: each word that it knows, and what else there may be. */
    List<String> takes();

    /** True if a value may have a comma, so that one in a list's item does not end it. */
    default boolean mayHoldComma() {
        return false;
    }

    default boolean isList() {
        return false;
    }

    /** The allowed words of an enumeration; empty for other types. */
    default List<String> choices() {
        return List.of();
    }

    /** The same value in a spelling that earlier releases can read from the metadata store. */
    default String portable(String text) {
        return text;
    }

    /** The canonical form of a text. */
    default String canonical(String text) throws InvalidValue {
        return format(parse(text));
    }
}
