package io.carillon.node;

import io.carillon.bridge.Bridges;
import io.carillon.config.CarillonConfig;
import io.carillon.config.bridge.BridgeConfig;
import io.carillon.config.node.MqttKeys;
import io.carillon.config.node.QueuePolicy;
import io.carillon.config.sink.SinkConfig;
import io.carillon.session.QueueLimits;
import io.carillon.shard.api.SinkSession;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** The queue limits of sinks and bridges. */
final class ConnectorLimits {
    private ConnectorLimits() {}

    /** By client ID. */
    static Map<String, QueueLimits> of(
            CarillonConfig config, Collection<SinkConfig> sinks, Collection<BridgeConfig> bridges) {
        Map<String, QueueLimits> queues = new HashMap<>();
        boolean dropOldest = config.get(MqttKeys.QUEUE_POLICY) == QueuePolicy.DROP_OLDEST;
        for (BridgeConfig bridge : bridges) {
            queues.put(
                    Bridges.sessionId(bridge.name()),
                    new QueueLimits(
                            bridge.queueMessagesMax(),
                            bridge.queueBytesMax(),
                            dropOldest,
                            BridgeConfig.INFLIGHT_MAX));
        }
        for (SinkConfig sink : sinks) {
            QueueLimits limits =
                    new QueueLimits(sink.queueMessagesMax(), sink.queueBytesMax(), false, 1);
            // An existing sink keeps its queues if parallel is lowered.
            for (int i = 0; i < SinkConfig.PARALLEL_MAX; i++) {
                queues.put(SinkSession.clientId(sink.name(), i), limits);
            }
        }
        return queues;
    }
}
