package io.carillon.admin.stream;

import com.google.protobuf.util.Durations;
import com.google.rpc.Code;
import io.carillon.api.Refused;
import io.carillon.api.between.AggregateCursor;
import io.carillon.api.v1.AggregateStreamRequest;
import io.carillon.api.v1.AggregateStreamResponse;
import io.carillon.api.v1.ReadStreamRequest;
import io.carillon.config.schema.InvalidValue;
import io.carillon.config.schema.Units;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.stream.StreamEntry;
import io.carillon.stream.StreamPage;
import io.carillon.stream.StreamRead;
import io.carillon.stream.StreamSpec;
import io.carillon.stream.StreamStore;
import java.util.Arrays;
import java.util.List;

/** Computes one page of time buckets, with bounded work. Blocks. */
record StreamAggregation(StreamStore store, AggregateStreamRequest request, QueryAccess access) {
    private static final int READ_MESSAGES = 2_000;
    private static final int READ_BYTES = 1 << 20;
    private static final int READS_MAX = 250;
    private static final int PAGE_BUCKETS = 2_000;
    private static final int AUTOMATIC_BUCKETS = 500;
    private static final long DAY_MILLIS = 86_400_000;
    private static final long[] ROUND_MILLIS = {
        1, 10, 100, 1_000, 5_000, 15_000, 60_000, 300_000, 900_000, 3_600_000, 21_600_000
    };

    AggregateStreamResponse page(StreamSpec stream, TopicFilter filter, long nowMillis)
            throws Refused {
        if (request.getField().length() > PayloadNumbers.PATH_LENGTH_MAX) {
            throw new Refused(
                    Code.INVALID_ARGUMENT,
                    "field is too long; give a path such as climate.celsius");
        }
        AggregateTokens tokens = new AggregateTokens(request);
        AggregateCursor.Builder cursor = tokens.resume();
        StreamQuery query =
                new StreamQuery(
                        store,
                        ReadStreamRequest.newBuilder()
                                .setName(request.getName())
                                .setSince(request.getSince())
                                .setUntil(request.getUntil())
                                .setPageToken(cursor.getReadToken())
                                .build(),
                        access);
        StreamRead read =
                query.bounded(
                        query.start(StreamRead.of(stream.layout(), filter).byTime(), nowMillis)
                                .read());
        if (cursor.getIntervalMillis() == 0) {
            cursor.setIntervalMillis(
                    request.getInterval().isEmpty()
                            ? intervalFor(span(query, read, stream))
                            : givenInterval());
        }
        AggregateStreamResponse.Builder response = AggregateStreamResponse.newBuilder();
        TimeBuckets buckets = new TimeBuckets(cursor, response);
        long began = System.nanoTime();
        int reads = 0;
        StreamPage page;
        do {
            page = query.fetch(read.limit(READ_MESSAGES, READ_BYTES));
            page.entries().stream()
                    .filter(access::shows)
                    .forEach(
                            entry -> buckets.add(entry.arrivalMillis(), entry.message().payload()));
            response.setGap(response.getGap() || page.overtaken() > 0);
            read = read.at(page.next());
        } while (!page.atEnd()
                && ++reads < READS_MAX
                && response.getBucketsCount() < PAGE_BUCKETS
                && System.nanoTime() - began < StreamQuery.SCAN_NANOS);
        if (page.atEnd()) {
            buckets.closeBucket();
        } else {
            cursor.setReadToken(new PageTokens(query.request()).encode(read, List.of()));
            response.setNextPageToken(tokens.encode(cursor));
        }
        return response.setField(cursor.getField())
                .setInterval(Durations.fromMillis(cursor.getIntervalMillis()))
                .build();
    }

    private long givenInterval() throws Refused {
        try {
            return Units.millis("1ms", "36500d").parse(request.getInterval());
        } catch (InvalidValue e) {
            throw new Refused(Code.INVALID_ARGUMENT, "interval: " + e.getMessage());
        }
    }

    /** The time from the first match to the last; an upper bound if one read does not find them. */
    private static long span(StreamQuery query, StreamRead read, StreamSpec stream) throws Refused {
        List<StreamEntry> oldest = query.fetch(read.limit(1, 1)).entries();
        List<StreamEntry> newest = query.fetch(read.reversed().limit(1, 1)).entries();
        return oldest.isEmpty() || newest.isEmpty()
                ? Math.min(stream.ageMillisMax(), read.untilMillis() - read.sinceMillis())
                : newest.getFirst().arrivalMillis() - oldest.getFirst().arrivalMillis();
    }

    private static long intervalFor(long spanMillis) {
        long least = Math.ceilDiv(spanMillis, AUTOMATIC_BUCKETS - 1);
        return Arrays.stream(ROUND_MILLIS)
                .filter(each -> each >= least)
                .findFirst()
                .orElse(Math.ceilDiv(least, DAY_MILLIS) * DAY_MILLIS);
    }
}
