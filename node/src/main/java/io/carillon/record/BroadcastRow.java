package io.carillon.record;

import io.carillon.bytes.FieldReader;
import io.carillon.bytes.FieldWriter;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A message for many sessions, stored once until all their queues have it.
 *
 * @param filters the filters of evicted sessions that match its topic; none if it is for the
 *     sessions in the heap
 */
public record BroadcastRow(
        long number,
        Message message,
        QoS qos,
        boolean retain,
        @Nullable String publisherId,
        Set<String> filters) {
    public boolean isForLoaded() {
        return filters.isEmpty();
    }

    public byte[] encode() {
        FieldWriter out =
                EvictedRow.writer()
                        .putNumber(number)
                        .putBytes(Rows.encode(new RetainedRow(message, qos)))
                        .putFlag(retain)
                        .putOptionalText(publisherId);
        filters.forEach(out::putText);
        return out.toBytes();
    }

    public static BroadcastRow decode(byte[] value) {
        FieldReader in = EvictedRow.reader(value);
        long number = in.getNumber();
        RetainedRow content = Rows.decodeRetained(in.getBytes());
        boolean retain = in.getFlag();
        String publisherId = in.getOptionalText();
        Set<String> filters = new TreeSet<>();
        while (!in.atEnd()) {
            filters.add(in.getText());
        }
        return new BroadcastRow(
                number, content.message(), content.qos(), retain, publisherId, filters);
    }
}
