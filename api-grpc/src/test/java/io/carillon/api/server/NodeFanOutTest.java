package io.carillon.api.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.rpc.Code;
import io.carillon.api.BrokerControl;
import io.carillon.api.MessageFeed;
import io.carillon.api.Refused;
import io.carillon.api.between.NodeAnswer;
import io.carillon.api.between.NodeQuestion;
import io.carillon.api.v1.PurgeQueueResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what becomes of a question that one node can answer. */
final class NodeFanOutTest {
    private static final Refused NOWHERE = new Refused(Code.UNAVAILABLE, "no node leads it");

    /** Nodes that refuse with these codes, each; OK stands for an answer. */
    private record Nodes(Code... codes) implements BrokerControl {
        @Override
        public String self() {
            return "0";
        }

        @Override
        public List<String> nodes() {
            return List.of("0", "1", "2");
        }

        @Override
        public NodeAnswer ask(String node, NodeQuestion question, long timeoutMillis)
                throws Refused {
            Code code = codes[Integer.parseInt(node)];
            if (code != Code.OK) {
                throw new Refused(code, "node " + node);
            }
            return NodeAnswer.newBuilder()
                    .setQueuePurged(PurgeQueueResponse.newBuilder().setDroppedMessages(7))
                    .build();
        }

        @Override
        public MessageFeed subscribe(String filter) throws Refused {
            throw new Refused(Code.UNAVAILABLE, "no messages come here");
        }
    }

    private static NodeAnswer ask(Code... codes) throws Refused {
        return new NodeFanOut(new Nodes(codes))
                .askHolder(NodeQuestion.getDefaultInstance(), NOWHERE);
    }

    private static void assertRefused(String message, Code... codes) {
        assertEquals(message, assertThrows(Refused.class, () -> ask(codes)).getMessage());
    }

    @Test
    void whoHasItAnswers() throws Refused {
        NodeAnswer answer = ask(Code.FAILED_PRECONDITION, Code.OK, Code.UNAVAILABLE);
        assertEquals(7, answer.getQueuePurged().getDroppedMessages());
    }

    @Test
    void whoHasItRefuses() {
        assertRefused("node 1", Code.UNAVAILABLE, Code.NOT_FOUND, Code.FAILED_PRECONDITION);
    }

    /** Who does not answer may have it: that is not the same as nobody. */
    @Test
    void nobodyIsKnownToHaveIt() {
        assertRefused(
                "node 2",
                Code.FAILED_PRECONDITION,
                Code.FAILED_PRECONDITION,
                Code.DEADLINE_EXCEEDED);
        assertRefused(
                NOWHERE.getMessage(),
                Code.FAILED_PRECONDITION,
                Code.FAILED_PRECONDITION,
                Code.FAILED_PRECONDITION);
    }
}
