package io.carillon.api.cli;

import com.google.protobuf.ByteString;
import io.carillon.api.cli.connect.Problem;
import io.carillon.api.v1.PublishRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The options of a message to publish. Its payload comes from an argument, a file or standard
 * input.
 */
final class NewMessage {
    @Parameters(index = "0", paramLabel = "TOPIC", description = "Message topic.")
    String topic;

    @Option(
            names = {"-q", "--qos"},
            paramLabel = "QOS",
            defaultValue = "1",
            description = "0, 1 or 2 (default: 1).")
    int qos;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "PAYLOAD",
            description = "Payload text (default: --file, or standard input).")
    @Nullable String text;

    @Option(names = "--file", paramLabel = "FILE", description = "Read the payload from this file.")
    @Nullable Path file;

    PublishRequest.Builder request() {
        return PublishRequest.newBuilder().setTopic(topic).setQos(qos).setPayload(payload());
    }

    private ByteString payload() {
        if (text != null) {
            return ByteString.copyFromUtf8(text);
        }
        try {
            return file != null
                    ? ByteString.copyFrom(Files.readAllBytes(file))
                    : ByteString.readFrom(System.in);
        } catch (IOException e) {
            throw new Problem("cannot read the payload: " + e);
        }
    }
}
