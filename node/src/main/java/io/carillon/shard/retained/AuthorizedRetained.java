package io.carillon.shard.retained;

import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.record.Author;
import io.carillon.record.RetainedRow;
import io.carillon.shard.api.PublishRights;
import io.carillon.shard.api.RetainedPage;
import io.carillon.shard.api.RetainedQuery;
import io.carillon.shard.api.RetainedSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Retained messages but those whose publishers have lost the right to publish them. */
public record AuthorizedRetained(RetainedSource source, PublishRights rights)
        implements RetainedSource {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.shard");

    @Override
    public RetainedQuery retained(TopicFilter filter) {
        return source.retained(filter);
    }

    @Override
    public void read(RetainedQuery query, Consumer<RetainedPage> sink) {
        source.read(query, rights.allowsAll() ? sink : page -> filter(page, sink));
    }

    private void filter(RetainedPage page, Consumer<RetainedPage> sink) {
        List<CompletableFuture<Boolean>> checks = page.rows().stream().map(this::check).toList();
        var _ =
                CompletableFuture.allOf(checks.toArray(CompletableFuture<?>[]::new))
                        .whenComplete(
                                (_, failure) -> {
                                    if (failure != null) {
                                        LOG.warn(
                                                "withholding retained messages whose publishers cannot be authorized: {}",
                                                failure.getMessage());
                                    }
                                    List<RetainedRow> allowed =
                                            IntStream.range(0, checks.size())
                                                    .filter(
                                                            i ->
                                                                    checks.get(i)
                                                                            .exceptionally(
                                                                                    _ -> false)
                                                                            .join())
                                                    .mapToObj(page.rows()::get)
                                                    .toList();
                                    sink.accept(new RetainedPage(allowed, page.next()));
                                });
    }

    private CompletableFuture<Boolean> check(RetainedRow row) {
        Author author = row.author();
        return author == null
                ? CompletableFuture.completedFuture(true)
                : rights.mayRetain(author, row.message().topic(), row.qos());
    }
}
