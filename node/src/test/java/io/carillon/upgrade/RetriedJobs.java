package io.carillon.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.codec.ForwardedProperties;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.mqtt.packet.UserProperties;
import io.carillon.testing.Release;
import java.io.IOException;

/** A work queue with retry settings, a job that has failed twice, and a dead letter's reason. */
final class RetriedJobs implements Part {
    private static final String TOPIC = "managed/retried";

    @Override
    public Release since() {
        return Release.FOURTH;
    }

    @Override
    public void store(Nodes nodes) throws IOException {
        nodes.command(
                "work-queue create retried --wait",
                "--set=filter=" + TOPIC,
                "--set=retryDelay=10ms",
                "--set=whenFull=slow",
                "--set=workers.groups=fitters");
        PacketClient worker = worker(nodes);
        nodes.publish(TOPIC, "broken");
        worker.send(
                new Puback(
                        worker.expect(Publish.class).packetId(),
                        ReasonCode.PAYLOAD_FORMAT_INVALID));
        findDeadLetter(nodes);
        nodes.publish(TOPIC, "flaky");
        worker.send(new Puback(worker.expect(Publish.class).packetId(), ReasonCode.QUOTA_EXCEEDED));
        assertDelivery(2, worker.expect(Publish.class));
        worker.disconnect(); // fails the open job again
    }

    @Override
    public void find(Nodes nodes) throws IOException {
        findDeadLetter(nodes);
        nodes.awaitOutput(
                "(?s)(?=.*retryDelay\\W+10ms)(?=.*whenFull\\W+slow).*fitters",
                "work-queue get retried");
        PacketClient worker = worker(nodes);
        assertDelivery(3, worker.receive(1).getFirst());
        worker.disconnect();
    }

    private static void findDeadLetter(Nodes nodes) {
        nodes.awaitOutput(
                "(?i)(?=.*(0x99|payload.format)).*broken",
                "work-queue dead-letters list --payloads retried");
    }

    private static void assertDelivery(int count, Publish job) {
        assertEquals("flaky", Samples.text(job));
        assertEquals(
                UserProperties.of("delivery-count", Integer.toString(count)),
                ForwardedProperties.of(job.message().properties()).users());
    }

    private static PacketClient worker(Nodes nodes) throws IOException {
        PacketClient worker = nodes.connect(Logins.byFitter(Login.ofOneConnection("retrier")));
        worker.subscribe("$share/retried/" + TOPIC, SubscriptionOptions.of(QoS.AT_LEAST_ONCE), 0);
        return worker;
    }
}
