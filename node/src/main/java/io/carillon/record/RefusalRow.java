package io.carillon.record;

import io.carillon.bytes.FieldWriter;

/**
 * A QoS 2 message that a full queue refused while other receivers may have accepted it.
 *
 * @param number the sequence number under which it was routed
 * @param fingerprint tells its retransmission from a new message with the same packet identifier
 * @param receivedMillis when the client last sent it
 * @param sinkFull true if a sink still needs it; false if a queue's policy dropped it
 */
public record RefusalRow(long number, long fingerprint, long receivedMillis, boolean sinkFull) {
    public static RefusalRow decode(byte[] value) {
        return RowFormat.read(
                value,
                row ->
                        new RefusalRow(
                                row.getNumber(),
                                row.getNumber(),
                                row.getNumber(),
                                row.getByte() != 0));
    }

    /** The number comes first: it is all that earlier releases read of this row. */
    public byte[] encode() {
        FieldWriter row = RowFormat.begin(32);
        row.putNumber(number);
        row.putNumber(fingerprint);
        row.putNumber(receivedMillis);
        row.putByte(sinkFull ? 1 : 0);
        return row.toBytes();
    }
}
