package io.carillon.admin.undo;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageOrBuilder;
import io.carillon.admin.client.LimitViews;
import io.carillon.api.Refused;
import io.carillon.auth.limit.Limit;
import io.carillon.auth.limit.StoredLimits;
import io.carillon.metadata.MetadataRow;
import java.util.List;

/** The limits of clients, users, groups and tenants, named KIND:NAME. */
record LimitResource(MetadataRows rows) implements Resource {
    @Override
    public JournalSection section() {
        return JournalSection.LIMITS;
    }

    @Override
    public List<ByteString> read(List<String> names) throws Refused {
        return rows.values(names);
    }

    @Override
    public void write(List<Edit> edits) throws Refused {
        rows.replace(edits.stream().map(Edit::name).toList(), edits);
    }

    @Override
    public MessageOrBuilder describe(String name, ByteString value) {
        Limit limit = StoredLimits.parse(new MetadataRow(name, value.toByteArray(), 1));
        return limit == null
                ? io.carillon.api.v1.Limit.getDefaultInstance()
                : LimitViews.of(limit).toBuilder().clearKind().clearName();
    }
}
