package io.carillon.config.schema;

/** Masks the parts of a URL that may hold credentials. */
public final class UrlSecrets {
    public static final String MASK = "****";

    private UrlSecrets() {}

    /** The URL, which may be malformed, without its password, query and fragment. */
    public static String mask(String url) {
        return url.replaceFirst("(://[^/:@]*:)(?!\\d+/).*@", "$1" + MASK + "@")
                .replaceFirst("([?#]).+", "$1" + MASK);
    }
}
