package io.carillon.admin.message;

import com.google.rpc.Code;
import io.carillon.admin.reply.AdminViews;
import io.carillon.admin.reply.Await;
import io.carillon.api.PageOf;
import io.carillon.api.Refused;
import io.carillon.api.between.ReadRetained;
import io.carillon.api.between.RetainedSlice;
import io.carillon.api.v1.PrefixSize;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Topic;
import io.carillon.record.RetainedRow;
import io.carillon.session.PublishOutcome;
import io.carillon.shard.Shards;
import io.carillon.shard.api.Publication;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Scans the retained messages of a shard, to sum or delete them. Blocks. */
final class RetainedSlices {
    /** The messages per slice. With one prefix for each, a slice usually stays below 1 MiB. */
    private static final int MESSAGES_MAX = 4_000;

    private static final int DELETIONS_UNDER_WAY = 256;
    private static final int PREFIX_BYTES_MAX = 256 * 1024;
    private static final Comparator<io.carillon.api.v1.Message> LARGEST_FIRST =
            Comparator.comparingLong(io.carillon.api.v1.Message::getPayloadBytes)
                    .reversed()
                    .thenComparing(io.carillon.api.v1.Message::getTopic);

    private final Shards shards;
    private final ImportReceipts receipts;

    RetainedSlices(Shards shards, ImportReceipts receipts) {
        this.receipts = receipts;
        this.shards = shards;
    }

    private static final class Sum {
        private long messages;
        private long bytes;
    }

    /**
     * Continues after the previous slice.
     *
     * @throws Refused UNAVAILABLE if this node does not lead the shard
     */
    RetainedSlice read(ReadRetained question) throws Refused {
        String token = question.getAfter();
        RetainedReader reader =
                new RetainedReader(
                        shards,
                        question.getShard(),
                        Topics.filter(question.getFilter()),
                        token.isEmpty() ? null : Topics.topic(token));
        Map<String, Sum> sums = new HashMap<>();
        int told = Math.min(question.getLargest(), MESSAGES_MAX);
        PageOf<io.carillon.api.v1.Message> largest = new PageOf<>(LARGEST_FIRST, Math.max(1, told));
        List<CompletableFuture<PublishOutcome>> deletions = new ArrayList<>();
        int prefixBytes = 0;
        int messages = 0;
        Topic last = null;
        while (messages < MESSAGES_MAX && prefixBytes < PREFIX_BYTES_MAX && reader.hasNext()) {
            RetainedRow row = reader.take();
            Message message = row.message();
            if (told > 0) {
                largest.add(brief(row));
            }
            last = message.topic();
            String prefix = prefix(last.name(), question.getLevels());
            Sum sum = sums.get(prefix);
            if (sum == null) {
                sum = new Sum();
                sums.put(prefix, sum);
                prefixBytes += prefix.length();
            }
            sum.messages++;
            sum.bytes += message.bytes();
            messages++;
            if (question.getPurge()) {
                deletions.add(delete(message.topic()));
                if (deletions.size() == DELETIONS_UNDER_WAY) {
                    await(deletions);
                }
            }
        }
        await(deletions);
        if (question.getPurge() && question.getShard() == 0 && token.isEmpty()) {
            sums.computeIfAbsent("", _ -> new Sum()).messages +=
                    receipts.purge(Topics.filter(question.getFilter()));
        }
        RetainedSlice.Builder slice = RetainedSlice.newBuilder().setShards(shards.count());
        sums.forEach(
                (prefix, sum) ->
                        slice.addPrefixes(
                                PrefixSize.newBuilder()
                                        .setPrefix(prefix)
                                        .setMessages(sum.messages)
                                        .setBytes(sum.bytes)));
        slice.addAllLargest(
                largest.things(
                        io.carillon.api.v1.Message::getSerializedSize, AdminViews.PAGE_BYTES));
        if (last != null && reader.hasNext()) {
            slice.setAfter(last.name());
        }
        return slice.build();
    }

    /** Omits the large fields, because the largest messages are kept until the scan ends. */
    private static io.carillon.api.v1.Message brief(RetainedRow row) {
        return AdminViews.message(row.message(), row.qos(), true, false)
                .clearUserProperties()
                .clearCorrelationData()
                .build();
    }

    /** The first levels of a topic; empty for none. */
    private static String prefix(String topic, int levels) {
        int end = levels == 0 ? 0 : -1;
        for (int i = 0; i < levels; i++) {
            end = topic.indexOf('/', end + 1);
            if (end < 0) {
                return topic;
            }
        }
        return topic.substring(0, end);
    }

    /** Deletes a retained message without notifying subscribers. */
    private CompletableFuture<PublishOutcome> delete(Topic topic) {
        CompletableFuture<PublishOutcome> done = new CompletableFuture<>();
        shards.retain(Publication.deletion(topic), done::complete);
        return done;
    }

    private static void await(List<CompletableFuture<PublishOutcome>> deletions) throws Refused {
        for (CompletableFuture<PublishOutcome> each : deletions) {
            check(Await.answer(each));
        }
        deletions.clear();
    }

    private static void check(PublishOutcome outcome) throws Refused {
        if (!outcome.isSuccess()) {
            throw new Refused(
                    Code.UNAVAILABLE,
                    "the shard cannot persist the deletion (" + outcome + "); try again");
        }
    }
}
