package io.carillon.config;

/** Superseded by {@link io.carillon.release.Version}. */
public final class Version {
    public static final String TEXT = io.carillon.release.Version.TEXT;

    private Version() {}
}
