package io.carillon.config.node;

import io.carillon.config.schema.Key;
import io.carillon.config.schema.KeyGroup;
import io.carillon.config.schema.Types;
import java.util.List;

/** The keys {@code autoSubscribe.*}: subscriptions that the broker makes for connecting clients. */
public final class AutoSubscribeKeys {
    public static final KeyGroup KEYS = new KeyGroup();

    public static final Key<List<String>> FILTERS =
            KEYS.optional(
                    "autoSubscribe.filters",
                    Types.list(new FilterType()),
                    "devices/%c/commands",
                    "Topic filters; %c is the client ID and %u the user name. A filter that the ACL denies is skipped");

    public static final Key<Integer> QOS =
            KEYS.clusterWide(
                    "autoSubscribe.qos",
                    Types.integer(0, 2),
                    "1",
                    "Maximum QoS of these subscriptions");

    private AutoSubscribeKeys() {}
}
