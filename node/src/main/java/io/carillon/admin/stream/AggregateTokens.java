package io.carillon.admin.stream;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.Timestamps;
import io.carillon.api.Refused;
import io.carillon.api.between.AggregateCursor;
import io.carillon.api.v1.AggregateStreamRequest;
import java.util.Base64;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;

/** The page tokens of an aggregation. */
record AggregateTokens(AggregateStreamRequest request) {
    private static final long MILLIS_MAX = Timestamps.toMillis(Timestamps.MAX_VALUE);

    String encode(AggregateCursor.Builder cursor) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(cursor.setChecksum(checksum(cursor.build())).build().toByteArray());
    }

    AggregateCursor.Builder resume() throws Refused {
        if (request.getPageToken().isEmpty()) {
            return AggregateCursor.newBuilder().setField(request.getField());
        }
        try {
            AggregateCursor cursor =
                    AggregateCursor.parseFrom(
                            Base64.getUrlDecoder().decode(request.getPageToken()));
            if (cursor.getChecksum() != checksum(cursor)
                    || LongStream.of(cursor.getIntervalMillis(), cursor.getStartMillis())
                            .anyMatch(millis -> millis < 0 || millis > MILLIS_MAX)) {
                throw PageTokens.invalid();
            }
            return cursor.toBuilder();
        } catch (InvalidProtocolBufferException | IllegalArgumentException _) {
            throw PageTokens.invalid();
        }
    }

    private int checksum(AggregateCursor cursor) {
        CRC32C sum = new CRC32C();
        sum.update(request.toBuilder().clearPageToken().build().toByteArray());
        sum.update(cursor.toBuilder().clearChecksum().build().toByteArray());
        return (int) sum.getValue();
    }
}
