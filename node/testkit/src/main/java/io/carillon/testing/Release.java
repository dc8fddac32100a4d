package io.carillon.testing;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The released builds, oldest first. */
public enum Release {
    FIRST("9ac8a86e", 1),
    SECOND("d6ec48ce", 1),
    THIRD("5675f2ef", 2),
    FOURTH("0279c897", 3),
    FIFTH("2e44b00f", 4),
    SIXTH("7cd542f0", 5),
    SEVENTH("893e76f3", 6);

    private final String commit;
    private final int featureLevel;

    Release(String commit, int featureLevel) {
        this.commit = commit;
        this.featureLevel = featureLevel;
    }

    /** The highest level that it supports. */
    public int featureLevel() {
        return featureLevel;
    }

    public String commit() {
        return commit;
    }

    /** Its distribution. The first call on a machine builds it from git, which takes minutes. */
    public Path distribution() {
        String output = Commands.runIn(Path.of("."), 1_200, List.of("../.ci/released", commit));
        // Maven may leave terminal escape codes before the path.
        String last = output.lines().toList().getLast();
        return Path.of(last.substring(last.indexOf('/')));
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
