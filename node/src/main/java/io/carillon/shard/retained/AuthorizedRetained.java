package io.carillon.shard.retained;

import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.record.Author;
import io.carillon.record.RetainedRow;
import io.carillon.shard.api.PublishRights;
import io.carillon.shard.api.RetainedPage;
import io.carillon.shard.api.RetainedQuery;
import io.carillon.shard.api.RetainedSource;
import java.util.List;
import java.util.function.Consumer;

/** Retained messages but those whose publishers have lost the right to publish them. */
public record AuthorizedRetained(RetainedSource source, PublishRights rights)
        implements RetainedSource {

    @Override
    public RetainedQuery retained(TopicFilter filter) {
        return source.retained(filter);
    }

    @Override
    public void read(RetainedQuery query, Consumer<RetainedPage> sink) {
        source.read(query, page -> sink.accept(new RetainedPage(rightful(page), page.next())));
    }

    private List<RetainedRow> rightful(RetainedPage page) {
        return page.rows().stream().filter(this::isRightful).toList();
    }

    private boolean isRightful(RetainedRow row) {
        Author author = row.author();
        return author == null || rights.mayPublish(author, row.message().topic(), row.qos(), true);
    }
}
