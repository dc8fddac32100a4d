package io.carillon.api;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.carillon.api.between.NodeAnswer;
import io.carillon.api.between.NodeQuestion;
import java.util.List;

/** Wraps a request or response between nodes in the oneof field that has its message type. */
public final class Envelopes {
    private Envelopes() {}

    public static NodeQuestion request(Message request) {
        return request instanceof NodeQuestion wrapped
                ? wrapped
                : (NodeQuestion) wrap(NodeQuestion.newBuilder(), request);
    }

    public static NodeAnswer response(Message response) {
        return response instanceof NodeAnswer wrapped
                ? wrapped
                : (NodeAnswer) wrap(NodeAnswer.newBuilder(), response);
    }

    private static Message wrap(Message.Builder envelope, Message content) {
        var type = content.getDescriptorForType();
        List<FieldDescriptor> fields =
                envelope.getDescriptorForType().getFields().stream()
                        .filter(field -> field.getType() == FieldDescriptor.Type.MESSAGE)
                        .filter(field -> field.getMessageType().equals(type))
                        .toList();
        if (fields.size() != 1) {
            throw new IllegalArgumentException(type.getName() + " needs one field in node.proto");
        }
        return envelope.setField(fields.getFirst(), content).build();
    }
}
