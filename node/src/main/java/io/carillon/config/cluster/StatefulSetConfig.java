package io.carillon.config.cluster;

import io.carillon.config.schema.Values;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The Kubernetes StatefulSet that runs this node.
 *
 * @param scale the URL of its scale subresource
 * @param credentials the directory with the service account's {@code token} and {@code ca.crt}
 */
public record StatefulSetConfig(
        String name, String scale, Path credentials, long decommissionMillis) {
    private static final Path SERVICE_ACCOUNT =
            Path.of("/var/run/secrets/kubernetes.io/serviceaccount");

    public static Optional<StatefulSetConfig> from(Values values) {
        return values.find(DiscoveryKeys.STATEFUL_SET)
                .filter(_ -> values.isGiven(DiscoveryKeys.NAMESPACE.path()))
                .map(
                        name ->
                                new StatefulSetConfig(
                                        name,
                                        "%s/apis/apps/v1/namespaces/%s/statefulsets/%s/scale"
                                                .formatted(
                                                        values.get(DiscoveryKeys.URL)
                                                                .replaceFirst("/$", ""),
                                                        values.get(DiscoveryKeys.NAMESPACE),
                                                        name),
                                        SERVICE_ACCOUNT,
                                        values.get(DiscoveryKeys.DECOMMISSION_TIMEOUT)));
    }
}
