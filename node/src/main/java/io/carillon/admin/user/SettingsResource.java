package io.carillon.admin.user;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageOrBuilder;
import io.carillon.admin.undo.Edit;
import io.carillon.admin.undo.JournalSection;
import io.carillon.admin.undo.MetadataRows;
import io.carillon.admin.undo.Resource;
import io.carillon.admin.undo.Reversal;
import io.carillon.api.Refused;
import io.carillon.api.v1.UpdateAccessSettingsRequest;
import io.carillon.auth.stored.AccessTables;
import io.carillon.auth.stored.StoredSettings;
import io.carillon.metadata.MetadataStore;
import java.util.List;
import java.util.Optional;

/** Reverts the access settings. */
record SettingsResource(MetadataStore store) implements Resource {
    @Override
    public JournalSection section() {
        return JournalSection.ACCESS;
    }

    @Override
    public List<ByteString> read(List<String> names) throws Refused {
        return new MetadataRows(store, AccessTables.ACCESS).values(names);
    }

    @Override
    public void write(List<Edit> edits) throws Refused {
        new MetadataRows(store, AccessTables.ACCESS).replace(List.of(AccessTables.SETTINGS), edits);
    }

    @Override
    public ByteString revert(Reversal reversal) {
        StoredSettings before = decode(reversal.edit().before());
        StoredSettings after = decode(reversal.edit().after());
        StoredSettings now = decode(reversal.current());
        return encode(
                Reversal.field(before.denyAnonymous(), after.denyAnonymous(), now.denyAnonymous()),
                Reversal.field(before.denyByDefault(), after.denyByDefault(), now.denyByDefault()),
                Reversal.field(
                        before.allowByDefault(), after.allowByDefault(), now.allowByDefault()));
    }

    @Override
    public Optional<String> notice(Edit undo) {
        return decode(undo.before()).denyByDefault() && !decode(undo.after()).denyByDefault()
                ? Optional.of(WIDENS_FOR_ALL)
                : Optional.empty();
    }

    @Override
    public ByteString restricted(Edit edit) {
        StoredSettings before = decode(edit.before());
        StoredSettings after = decode(edit.after());
        return encode(
                before.denyAnonymous() || after.denyAnonymous(),
                before.denyByDefault() || after.denyByDefault(),
                after.allowByDefault());
    }

    @Override
    public MessageOrBuilder describe(String name, ByteString value) {
        StoredSettings settings = decode(value);
        UpdateAccessSettingsRequest.Builder view =
                UpdateAccessSettingsRequest.newBuilder()
                        .setDenyAnonymous(settings.denyAnonymous())
                        .setDenyByDefault(settings.denyByDefault());
        return settings.allowByDefault() ? view.setAllowByDefault(true) : view;
    }

    private static ByteString encode(
            boolean denyAnonymous, boolean denyByDefault, boolean allowByDefault) {
        return ByteString.copyFrom(
                new StoredSettings(denyAnonymous, denyByDefault, allowByDefault).encode());
    }

    private static StoredSettings decode(ByteString value) {
        return StoredSettings.decode(value.isEmpty() ? null : value.toByteArray());
    }
}
