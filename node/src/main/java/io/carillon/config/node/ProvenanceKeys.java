package io.carillon.config.node;

import io.carillon.config.schema.Key;
import io.carillon.config.schema.KeyGroup;
import io.carillon.config.schema.Types;
import java.util.List;

/** The keys {@code provenance.*}: the topics whose messages name their publisher. */
public final class ProvenanceKeys {
    public static final KeyGroup KEYS = new KeyGroup();

    public static final Key<List<String>> FILTERS =
            KEYS.optional(
                    "provenance.filters",
                    Types.list(new FilterType()),
                    "devices/+/data",
                    "Topic filters whose messages get the user properties carillon-user, carillon-client-id and carillon-time");

    private ProvenanceKeys() {}
}
