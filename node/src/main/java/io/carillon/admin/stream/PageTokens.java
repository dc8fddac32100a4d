package io.carillon.admin.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.Code;
import io.carillon.api.Refused;
import io.carillon.api.between.QueryCursor;
import io.carillon.api.v1.ReadStreamRequest;
import io.carillon.stream.StreamRead;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.zip.CRC32C;

/** The page tokens of a query. They hold its resolved times, so that -1h does not move. */
record PageTokens(ReadStreamRequest request) {

    /**
     * How far a query has come.
     *
     * @param oldest the position at which a newest-first query should end; empty on its first page
     */
    record Progress(StreamRead read, List<Long> oldest) {}

    String encode(StreamRead read, List<Long> oldest) {
        QueryCursor.Builder cursor =
                QueryCursor.newBuilder()
                        .addAllOldest(oldest)
                        .setSinceMillis(read.sinceMillis())
                        .setUntilMillis(read.untilMillis());
        Arrays.stream(read.position()).forEach(cursor::addPosition);
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(
                        cursor.setChecksum(checksum(read, cursor.getPositionList(), oldest))
                                .build()
                                .toByteArray());
    }

    Progress resume(StreamRead start) throws Refused {
        try {
            QueryCursor cursor =
                    QueryCursor.parseFrom(Base64.getUrlDecoder().decode(request.getPageToken()));
            StreamRead read =
                    start.between(cursor.getSinceMillis(), cursor.getUntilMillis())
                            .at(
                                    cursor.getPositionList().stream()
                                            .mapToLong(Long::longValue)
                                            .toArray());
            List<Long> oldest = new ArrayList<>(cursor.getOldestList());
            if (checksum(read, cursor.getPositionList(), oldest) != cursor.getChecksum()
                    || oldest.size() != (read.newestFirst() ? cursor.getPositionCount() : 0)
                    || oldest.stream().anyMatch(offset -> offset < StreamRead.START)
                    || read.sinceMillis() < 0
                    || read.untilMillis() < 0) {
                throw invalid();
            }
            while (read.newestFirst() && oldest.size() < read.position().length) {
                oldest.add(0L); // the stream has grown
            }
            return new Progress(read, oldest);
        } catch (InvalidProtocolBufferException | IllegalArgumentException _) {
            throw invalid();
        }
    }

    private int checksum(StreamRead read, List<Long> position, List<Long> oldest) {
        List<Object> parts =
                List.of(
                        read.stream().key(),
                        read.filter().text(),
                        read.newestFirst(),
                        request.getSince(),
                        request.getUntil(),
                        read.sinceMillis(),
                        read.untilMillis(),
                        position,
                        oldest);
        CRC32C sum = new CRC32C();
        sum.update(parts.toString().getBytes(UTF_8));
        return (int) sum.getValue();
    }

    static Refused invalid() {
        return new Refused(
                Code.INVALID_ARGUMENT,
                "the page token is not from this query, or the stream was recreated; keep the filter, times and order, or start without a token");
    }
}
