package io.carillon.node;

import io.carillon.auth.acl.FilterTemplate;
import io.carillon.config.CarillonConfig;
import io.carillon.config.node.AutoSubscribeKeys;
import io.carillon.mqtt.packet.QoS;
import io.carillon.net.connection.ClientFeatures;
import java.util.List;

/** Translates the configuration of opt-in messaging features for the parts that implement them. */
final class Features {
    private Features() {}

    static ClientFeatures clients(CarillonConfig config) {
        return new ClientFeatures(
                config.find(AutoSubscribeKeys.FILTERS).orElse(List.of()).stream()
                        .map(filter -> FilterTemplate.withPlaceholders(filter, true))
                        .toList(),
                QoS.of(config.get(AutoSubscribeKeys.QOS)));
    }
}
