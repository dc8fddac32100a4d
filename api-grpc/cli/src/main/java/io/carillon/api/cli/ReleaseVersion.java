package io.carillon.api.cli;

import io.carillon.release.Version;
import picocli.CommandLine.IVersionProvider;

/** The output of {@code --version}. */
final class ReleaseVersion implements IVersionProvider {
    @Override
    public String[] getVersion() {
        return new String[] {"carillonctl " + Version.WITH_COMMIT};
    }
}
