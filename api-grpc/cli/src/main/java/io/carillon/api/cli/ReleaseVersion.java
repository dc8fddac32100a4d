package io.carillon.api.cli;

import picocli.CommandLine.IVersionProvider;

/** The release, as the jar knows it. */
final class ReleaseVersion implements IVersionProvider {
    @Override
    public String[] getVersion() {
        String version = ReleaseVersion.class.getPackage().getImplementationVersion();
        return new String[] {"carillonctl " + (version == null ? "(development build)" : version)};
    }
}
