package io.carillon.metadata.store;

import io.carillon.metadata.MetadataStore;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;

/** The real store for callers that block: each call runs the manual loop until it is complete. */
public final class BlockingMetadata {
    private BlockingMetadata() {}

    public static MetadataStore at(int level) {
        StandaloneMetadata node =
                new StandaloneMetadata(StandaloneMetadata.emptyDisk(), 4).start(1, level);
        return (MetadataStore)
                Proxy.newProxyInstance(
                        MetadataStore.class.getClassLoader(),
                        new Class<?>[] {MetadataStore.class},
                        (_, method, arguments) -> {
                            Object result = method.invoke(node.store, arguments);
                            if (result instanceof CompletableFuture<?> call) {
                                node.await(call);
                            }
                            return result;
                        });
    }
}
