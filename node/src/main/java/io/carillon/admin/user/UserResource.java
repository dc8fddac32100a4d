package io.carillon.admin.user;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageOrBuilder;
import io.carillon.admin.undo.Edit;
import io.carillon.admin.undo.Resource;
import io.carillon.admin.undo.Reversal;
import io.carillon.admin.undo.Rows;
import io.carillon.admin.undo.Section;
import io.carillon.api.Refused;
import io.carillon.auth.stored.AccessTables;
import io.carillon.auth.stored.StoredUser;
import java.util.List;

/** Reverts stored users. */
record UserResource(UserRepository users) implements Resource {
    static final String NEW_PASSWORD =
            "it keeps its new password; --old-secrets restores the previous one";

    @Override
    public Section section() {
        return Section.USERS;
    }

    @Override
    public List<ByteString> read(List<String> names) throws Refused {
        return rows().values(names);
    }

    @Override
    public ByteString revert(Reversal reversal) {
        Edit edit = reversal.edit();
        if (reversal.isUpdate()) {
            return encode(merge(reversal));
        }
        if (edit.after().isEmpty() && !reversal.current().isEmpty()) {
            // An export without hashes was applied since, which leaves only the secret to restore.
            StoredUser now = decode(reversal.current());
            StoredUser old = decode(edit.before());
            if (now.hashes().isEmpty() || now.hashes().equals(old.hashes())) {
                return encode(now.hashes().isEmpty() ? withSecrets(now, old) : now);
            }
        }
        return reversal.exact();
    }

    private static StoredUser merge(Reversal reversal) {
        StoredUser before = decode(reversal.edit().before());
        StoredUser after = decode(reversal.edit().after());
        StoredUser now = decode(reversal.current());
        StoredUser merged =
                now.withProfile(
                                Reversal.items(before.groups(), after.groups(), now.groups()),
                                Reversal.field(before.disabled(), after.disabled(), now.disabled()),
                                Reversal.field(
                                        before.description(),
                                        after.description(),
                                        now.description()))
                        .withRules(Reversal.items(before.rules(), after.rules(), now.rules()));
        if (before.hashes().equals(after.hashes()) || !now.hashes().equals(after.hashes())) {
            return merged;
        }
        if (reversal.oldSecrets() || before.hashes().isEmpty() || after.hashes().isEmpty()) {
            return withSecrets(merged, before);
        }
        reversal.skipped().accept(NEW_PASSWORD);
        return merged;
    }

    @Override
    public void write(List<Edit> edits) throws Refused {
        rows().replace(edits.stream().map(Edit::name).toList(), edits);
    }

    @Override
    public MessageOrBuilder describe(String name, ByteString value) throws Refused {
        return users.describe(new UserSnapshot(name, decode(value), 0, List.of()))
                .clearName()
                .clearStoredPassword();
    }

    private Rows rows() {
        return new Rows(users.store(), AccessTables.USERS);
    }

    private static StoredUser withSecrets(StoredUser user, StoredUser source) {
        return user.withHashes(source.hashes())
                .withOverlap(source.previousHashes(), source.overlapEndMillis());
    }

    static StoredUser decode(ByteString value) {
        return value.isEmpty() ? StoredUser.EMPTY : StoredUser.decode(value.toByteArray());
    }

    static ByteString encode(StoredUser user) {
        return ByteString.copyFrom(user.encode());
    }
}
