package io.carillon.api.cli.importer.mosquitto;

import com.google.protobuf.ByteString;
import io.carillon.api.cli.importer.Bytes;
import io.carillon.api.v1.ImportedMessage;
import io.carillon.api.v1.UserProperty;
import java.nio.ByteBuffer;

/** The properties at the end of a chunk, encoded as in a packet. Source: MQTT 5.0, 2.2.2. */
final class StoredProperties {
    private StoredProperties() {}

    static void read(ByteBuffer chunk, ImportedMessage.Builder message) {
        if (!chunk.hasRemaining()) {
            return;
        }
        ByteBuffer in = Bytes.take(chunk, variableInt(chunk));
        while (in.hasRemaining()) {
            int id = in.get();
            switch (id) {
                case 0x01 -> message.setText(in.get() != 0);
                case 0x03 -> message.setContentType(text(in));
                case 0x08 -> message.setResponseTopic(text(in));
                case 0x09 ->
                        message.setCorrelationData(
                                ByteString.copyFrom(Bytes.take(in, in.getChar())));
                case 0x0B -> message.addSubscriptionIdentifiers(variableInt(in));
                case 0x26 ->
                        message.addUserProperties(
                                UserProperty.newBuilder().setName(text(in)).setValue(text(in)));
                case 0x02, 0x18 ->
                        in.getInt(); // the expiry interval, which the chunk has as a time; a
                // will's delay
                case 0x23 -> in.getChar(); // a topic alias
                default -> throw new IllegalArgumentException("a message with the property " + id);
            }
        }
    }

    private static String text(ByteBuffer in) {
        return Bytes.text(in, in.getChar());
    }

    private static int variableInt(ByteBuffer in) {
        int value = 0;
        for (int shift = 0; shift < 28; shift += 7) {
            int next = in.get();
            value |= (next & 0x7F) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("a number of more than four bytes");
    }
}
