package io.carillon.workbench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.carillon.api.v1.ConnectorServiceGrpc;
import io.carillon.api.v1.DeadLetterServiceGrpc;
import io.carillon.api.v1.DeleteConnectorRequest;
import io.carillon.api.v1.ListDeadLettersRequest;
import io.carillon.api.v1.ListWorkQueuesRequest;
import io.carillon.api.v1.PutConnectorRequest;
import io.carillon.api.v1.WorkQueue;
import io.carillon.api.v1.WorkQueueServiceGrpc;
import io.carillon.check.access.AccessAdmin;
import io.carillon.mqtt.packet.Connect;
import io.carillon.mqtt.packet.ConnectProperties;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Topic;
import io.carillon.net.client.BlockingClient;
import io.carillon.testing.HarnessException;
import io.carillon.testing.cluster.ClusterNode;
import io.grpc.Channel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;

/** The work queue of the manual's workers, used through one node. Blocks. */
record JobQueue(AccessAdmin admin, ClusterNode node) {
    private static final String NAME = "jobs";

    /** The number of publishers and of topics, which the sticky strategies distribute. */
    private static final int KEYS = 100;

    private static final int WINDOW = 20;

    JobQueue create(String strategy) {
        Struct.Builder config =
                Struct.newBuilder()
                        .putFields("filter", text("jobs/#"))
                        .putFields("strategy", text(strategy));
        var request =
                PutConnectorRequest.newBuilder()
                        .setName(NAME)
                        .setConfig(config)
                        .setWait(true)
                        .build();
        call(channel -> ConnectorServiceGrpc.newBlockingStub(channel).putWorkQueue(request));
        return this;
    }

    void delete() {
        var request = DeleteConnectorRequest.newBuilder().setName(NAME).setForce(true).build();
        call(channel -> ConnectorServiceGrpc.newBlockingStub(channel).deleteWorkQueue(request));
    }

    /** Publishes jobs that are named by their number and padded to a size. */
    void fill(int count, int bytes, IntFunction<String> seconds) throws IOException {
        List<BlockingClient> publishers = new ArrayList<>();
        try {
            for (int key = 0; key < KEYS; key++) {
                publishers.add(new BlockingClient(node.mqtt(), MqttVersion.V5));
                publishers
                        .getLast()
                        .connect(
                                new Connect(
                                        MqttVersion.V5,
                                        "producer-" + key,
                                        true,
                                        0,
                                        null,
                                        null,
                                        null,
                                        ConnectProperties.expiringAfter(0)));
            }
            for (int job = 0; job < count + WINDOW; job++) {
                if (job >= WINDOW) {
                    requireStored(publishers.get((job - WINDOW) % KEYS).expect(Puback.class));
                }
                if (job < count) {
                    byte[] head = (job + " " + seconds.apply(job) + " ").getBytes(UTF_8);
                    Message message =
                            Message.of(Topic.of("jobs/" + job % KEYS), Arrays.copyOf(head, bytes));
                    publishers
                            .get(job % KEYS)
                            .send(new Publish(message, QoS.AT_LEAST_ONCE, false, false, 1));
                }
            }
        } finally {
            publishers.forEach(BlockingClient::close);
        }
    }

    private static void requireStored(Puback response) {
        if (response.reason() != ReasonCode.SUCCESS) {
            throw new HarnessException("a job was not queued: " + response);
        }
    }

    /** Empty while the queue has no leader. */
    Optional<WorkQueue> state() {
        var request = ListWorkQueuesRequest.getDefaultInstance();
        return call(
                        channel ->
                                WorkQueueServiceGrpc.newBlockingStub(channel)
                                        .listWorkQueues(request))
                .getQueuesList()
                .stream()
                .filter(queue -> !queue.getNode().isEmpty())
                .findFirst();
    }

    /** The sorted numbers of the first 100 dead letters. */
    List<Integer> deadLetters() {
        var request =
                ListDeadLettersRequest.newBuilder()
                        .setKind("work-queue")
                        .setName(NAME)
                        .setPayloads(true)
                        .build();
        return call(
                        channel ->
                                DeadLetterServiceGrpc.newBlockingStub(channel)
                                        .listDeadLetters(request))
                .getDeadLettersList()
                .stream()
                .map(letter -> letter.getMessage().getPayload().toStringUtf8().split(" ", 2)[0])
                .map(Integer::valueOf)
                .sorted()
                .toList();
    }

    private <T> T call(Function<Channel, T> request) {
        return admin.call(node.mqtt().getAddress(), request);
    }

    private static Value text(String value) {
        return Value.newBuilder().setStringValue(value).build();
    }
}
