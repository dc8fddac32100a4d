package io.carillon.auth.stored;

import io.carillon.auth.acl.RuleSpec;
import io.carillon.bytes.FieldReader;
import io.carillon.bytes.FieldWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The row of a group. */
public record StoredGroup(boolean disabled, String description, List<RuleSpec> rules) {
    public static final StoredGroup EMPTY = new StoredGroup(false, "", List.of());

    /** A missing row is {@link #EMPTY}. */
    public static StoredGroup decode(byte @Nullable [] value) {
        if (value == null) {
            return EMPTY;
        }
        FieldReader in = AccessTables.reader(value);
        return new StoredGroup(in.getFlag(), in.getText(), AccessTables.getRules(in));
    }

    public byte[] encode() {
        FieldWriter out = AccessTables.writer().putFlag(disabled).putText(description);
        AccessTables.putRules(out, rules);
        return out.toBytes();
    }

    /** Whether leaving it can widen a member's access. */
    public boolean restricts() {
        return disabled || rules.stream().anyMatch(rule -> !rule.allows());
    }
}
