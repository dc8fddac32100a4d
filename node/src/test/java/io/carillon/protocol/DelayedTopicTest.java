package io.carillon.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.Connect;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Validation and authorization of delayed messages, as a client sees them. */
final class DelayedTopicTest {
    @RegisterExtension
    static final Node NODE =
            new Node(
                    "delayed.enabled=true",
                    "delayed.maxDelay=1h",
                    "delayed.maxBytesPerUser=4KiB",
                    "mqtt.publishTimeout=2s",
                    Node.ACL);

    @ParameterizedTest
    @CsvSource({
        "3600/open, SUCCESS",
        "1/secret/a, NOT_AUTHORIZED",
        "3601/open, TOPIC_NAME_INVALID",
        "-1/open, TOPIC_NAME_INVALID",
        "1/, TOPIC_NAME_INVALID",
        "1/$SYS/a, TOPIC_NAME_INVALID",
        "1/$delayed/1/secret/a, TOPIC_NAME_INVALID"
    })
    void theFinalTopicDecidesForMessagesAndWills(String rest, ReasonCode expected)
            throws IOException {
        String topic = "$delayed/" + rest;
        Peer client = NODE.connect(MqttVersion.V5, "publisher");
        client.send(Peer.publish(topic, "x", QoS.AT_LEAST_ONCE, false, 1));
        assertEquals(expected, client.expect(Puback.class).reason());
        Connect withWill =
                Hello.from(MqttVersion.V5, "will")
                        .will(topic, "x", QoS.AT_LEAST_ONCE, false)
                        .build();
        assertEquals(expected, NODE.open(MqttVersion.V5).connect(withWill).reason());
    }

    @Test
    void aWillIsDelayed() throws IOException {
        Peer reader = NODE.connect(MqttVersion.V5, "reader");
        reader.subscribe("gone", QoS.AT_MOST_ONCE);
        NODE.connect(
                        Hello.from(MqttVersion.V3_1_1, "old")
                                .will("$delayed/0/gone", "bye", QoS.AT_MOST_ONCE, false)
                                .build())
                .drop();
        reader.expectMessage("bye");
    }

    @ParameterizedTest
    @CsvSource({
        "AT_LEAST_ONCE, false",
        "AT_LEAST_ONCE, true",
        "EXACTLY_ONCE, false",
        "EXACTLY_ONCE, true"
    })
    void aMessageOverTheQuotaIsNotAcknowledgedInMqtt3(QoS qos, boolean persistent)
            throws IOException {
        Hello hello = Hello.from(MqttVersion.V3_1_1, "quota-" + qos + persistent);
        Peer client = NODE.connect((persistent ? hello.durable() : hello).build());
        client.send(overQuota(qos));
        client.connection().expectClosed();
    }

    @Test
    void aMessageOverTheQuotaIsNotAcknowledgedInMqtt5() throws IOException {
        Peer client = NODE.connect(MqttVersion.V5, "quota");
        client.send(overQuota(QoS.AT_LEAST_ONCE));
        client.connection().expectClosed();
    }

    private static Publish overQuota(QoS qos) {
        return Peer.publish("$delayed/60/open", "x".repeat(5_000), qos, false, 1);
    }
}
