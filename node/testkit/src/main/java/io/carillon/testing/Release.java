package io.carillon.testing;

import java.util.List;
import java.util.stream.Stream;

/** The released builds, oldest first. */
public enum Release {
    FIRST("9ac8a86e"),
    SECOND("d6ec48ce");

    private final String commit;

    Release(String commit) {
        this.commit = commit;
    }

    public String commit() {
        return commit;
    }

    public static Release latest() {
        return List.of(values()).getLast();
    }

    public static Release of(String commit) {
        return Stream.of(values())
                .filter(release -> release.commit.equals(commit))
                .findFirst()
                .orElseThrow(
                        () ->
                                new IllegalArgumentException(
                                        commit + " is not a release; add it to Release.java"));
    }
}
