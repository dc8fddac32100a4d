package io.carillon.admin.message;

import com.google.rpc.Code;
import io.carillon.admin.reply.AdminViews;
import io.carillon.admin.reply.Await;
import io.carillon.admin.reply.Handlers;
import io.carillon.admin.reply.LedShards;
import io.carillon.api.Refused;
import io.carillon.api.between.DelayedPage;
import io.carillon.api.v1.CancelDelayedRequest;
import io.carillon.api.v1.DelayedMessage;
import io.carillon.api.v1.ListDelayedRequest;
import io.carillon.record.Author;
import io.carillon.record.PendingMessage;
import io.carillon.shard.Shards;
import io.carillon.shard.outbox.DelayedId;
import io.carillon.shard.outbox.DelayedMessages;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Lists and cancels the delayed messages of the shards that this node leads. Blocks. */
record DelayedHandlers(Shards shards, LedShards led) {
    void register(Handlers handlers) {
        handlers.on(ListDelayedRequest.class, this::list);
        handlers.onCommand(CancelDelayedRequest.class, this::cancel);
    }

    /** Merges the shards, and reads a shard's next messages when its last one was taken. */
    private DelayedPage list(ListDelayedRequest request) throws Refused {
        DelayedId from =
                request.getPageToken().isEmpty()
                        ? DelayedId.FIRST
                        : id(request.getPageToken()).next();
        List<Integer> numbers = led.now();
        TreeMap<String, DelayedMessage> next = new TreeMap<>();
        Set<String> lastRead = new HashSet<>();
        for (int shard : numbers) {
            lastRead.add(read(shard, from, request.getPayloads(), next));
        }
        DelayedPage.Builder page = DelayedPage.newBuilder().setCoverage(led.coverage(numbers));
        int bytes = 0;
        while (!next.isEmpty()
                && page.getMessagesCount() < request.getPageSize()
                && bytes < AdminViews.PAGE_BYTES) {
            DelayedMessage message = next.pollFirstEntry().getValue();
            page.addMessages(message);
            bytes += message.getSerializedSize();
            if (lastRead.remove(message.getId())) {
                DelayedId id = id(message.getId());
                lastRead.add(read(id.shard(), id.next(), request.getPayloads(), next));
            }
        }
        return page.setMore(!next.isEmpty()).build();
    }

    /** Returns the last ID that it has read; empty if none. */
    private String read(
            int shard, DelayedId from, boolean payloads, Map<String, DelayedMessage> into)
            throws Refused {
        String id = "";
        for (DelayedMessages.Entry entry :
                Await.answer(shards.admin(shard, leader -> leader.delayed().page(from)))) {
            id = entry.id().toString();
            PendingMessage row = entry.row();
            Author author = row.author();
            var message =
                    AdminViews.message(row.message(), row.qos(), row.retain(), payloads)
                            .setPublisher(author == null ? "" : author.clientId());
            into.put(
                    id,
                    DelayedMessage.newBuilder()
                            .setId(id)
                            .setDue(AdminViews.time(entry.id().dueMillis()))
                            .setUserName(row.owner())
                            .setMessage(message)
                            .build());
        }
        return id;
    }

    private void cancel(CancelDelayedRequest request) throws Refused {
        DelayedId id = id(request.getId());
        if (id.shard() >= shards.count()
                || !Await.answer(
                        shards.adminCommit(id.shard(), leader -> leader.delayed().cancel(id)))) {
            throw new Refused(
                    Code.NOT_FOUND,
                    "delayed message "
                            + id
                            + " is not pending; it may have been published or canceled");
        }
    }

    private static DelayedId id(String text) throws Refused {
        DelayedId id = DelayedId.parse(text);
        if (id == null) {
            throw new Refused(
                    Code.INVALID_ARGUMENT,
                    "not the ID of a delayed message; see carillonctl delayed list");
        }
        return id;
    }
}
