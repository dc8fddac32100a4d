package io.carillon.cluster.membership;

import com.hazelcast.config.Config;
import com.hazelcast.internal.serialization.impl.DefaultSerializationServiceBuilder;

/** Initializes the parts of Hazelcast that don't depend on the node's identity. */
public final class HazelcastWarmUp {
    private HazelcastWarmUp() {}

    public static void run() {
        HazelcastLauncher.configureProcess();
        new DefaultSerializationServiceBuilder()
                .setConfig(new Config().getSerializationConfig())
                .build();
    }
}
