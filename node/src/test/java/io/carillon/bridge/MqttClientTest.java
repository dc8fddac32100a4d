package io.carillon.bridge;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.codec.MalformedPacket;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MqttClientTest {

    /** Before 5.0 a server can't be told a limit: what is beyond it costs no connection. */
    @Test
    void aPublishThatIsTooLargeIsSkipped() throws MalformedPacket {
        End end = new End(MqttVersion.V3_1_1, 100, QoS.EXACTLY_ONCE);
        Message message = Message.of(Topic.of("a"), new byte[1_000]);
        ByteBuf large = end.encode(new Publish(message, QoS.AT_LEAST_ONCE, false, false, 9));
        Message head = Message.of(Topic.of("$unreadable"), ByteBufUtil.getBytes(large, 0, 100));
        while (large.readableBytes() > 10) {
            end.receive(large.readRetainedSlice(7));
        }
        ByteBuf next = end.encode(new Puback(3));
        large.writeBytes(next);
        end.receive(large);
        assertEquals(
                List.of(new Publish(head, QoS.AT_LEAST_ONCE, false, false, 9), new Puback(3)),
                end.events);
    }

    @Test
    void whatIsReadWaitsWhilePaused() throws MalformedPacket {
        End end = new End(MqttVersion.V5, 100, QoS.EXACTLY_ONCE);
        end.client.pause();
        end.receive(end.encode(new Puback(1)));
        assertEquals(List.of(), end.events);
        end.client.resume();
        assertEquals(List.of(new Puback(1)), end.events);
    }

    /** Who is not listened to can't be heard. */
    @Test
    void silenceIsALossOnlyWhileItListens() throws MalformedPacket {
        End end = new End(MqttVersion.V5, 100, QoS.EXACTLY_ONCE);
        end.client.keepAlive(10);
        end.client.pause();
        end.pass(Duration.ofSeconds(60));
        end.client.resume();
        end.pass(Duration.ofSeconds(10));
        assertEquals(List.of(), end.events);
        end.pass(Duration.ofSeconds(10));
        assertEquals(List.of("keep-alive timeout"), end.events);
    }
}
