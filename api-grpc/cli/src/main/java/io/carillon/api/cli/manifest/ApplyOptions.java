package io.carillon.api.cli.manifest;

/**
 * How a file is applied.
 *
 * @param prune whether to delete what the file's sections omit
 * @param owner the label of the file's entries; empty for none
 * @param takeOver whether entries of other owners are relabeled
 * @param issueTokens whether new secrets may be generated and printed
 * @param keepBacklog whether a change that discards queued messages is an error
 */
public record ApplyOptions(
        boolean prune,
        String owner,
        boolean takeOver,
        boolean issueTokens,
        boolean keepBacklog,
        boolean dryRun) {}
