package io.carillon.node.cluster.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.scaling.OperatorRequests;
import io.carillon.config.cluster.StatefulSetConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ScaleTest {
    @ParameterizedTest
    @CsvSource({"3,2,false", "3,3,true", "3,4,true", "0,0,false", "0,2,false"})
    void onlyPodsBeyondAPositiveCountAreRemoved(int wanted, int ordinal, boolean removed) {
        assertEquals(removed, new Scale(wanted, 5).removes(ordinal));
    }

    @ParameterizedTest
    @CsvSource({"mq-3,mq-0,3", "mq-7,mq-5,2", "mq-5,mq-6,0", "mq-10,mq-9,1"})
    void ordinalsCountFromTheFirstPod(String pod, String other, int index) {
        StatefulSetConfig config = new StatefulSetConfig("mq", "", Path.of("unused"), 0);
        Set<NodeId> nodes = Set.of(new NodeId(other), new NodeId("vm-0"));
        assertEquals(
                index, new StatefulSetScaling(config, pod, OperatorRequests.NONE).index(nodes));
    }

    @Test
    void terminatingPodsStillCount() throws IOException {
        Scale scale = Scale.parse("{\"spec\":{},\"status\":{\"replicas\":3}}");
        assertEquals(new Scale(0, 3), scale);
        assertEquals(3, scale.podsMax());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "<html>",
                "[]",
                "{}",
                "{",
                "{\"spec\":{\"replicas\":null}}",
                "{\"spec\":{\"replicas\":\"x\"}}"
            })
    void otherResponsesAreErrors(String body) {
        assertThrows(IOException.class, () -> Scale.parse(body));
    }
}
