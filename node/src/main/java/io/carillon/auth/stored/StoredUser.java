package io.carillon.auth.stored;

import io.carillon.auth.acl.RuleSpec;
import io.carillon.bytes.FieldReader;
import io.carillon.bytes.FieldWriter;
import java.util.List;

/**
 * The row of a user.
 *
 * @param hashes empty if the user has no password, or has it in the password file
 * @param previousHashes also valid until {@code overlapEndMillis}
 */
public record StoredUser(
        List<String> hashes,
        List<String> previousHashes,
        long overlapEndMillis,
        List<String> groups,
        boolean disabled,
        String description,
        List<RuleSpec> rules) {
    public static final int NAME_LENGTH_MAX = 1_024;
    public static final StoredUser EMPTY =
            new StoredUser(List.of(), List.of(), 0, List.of(), false, "", List.of());

    public static StoredUser decode(byte[] value) {
        FieldReader in = AccessTables.reader(value);
        return new StoredUser(
                AccessTables.getTexts(in),
                AccessTables.getTexts(in),
                in.getNumber(),
                AccessTables.getTexts(in),
                in.getFlag(),
                in.getText(),
                AccessTables.getRules(in));
    }

    public byte[] encode() {
        FieldWriter out = AccessTables.writer();
        AccessTables.putTexts(out, hashes);
        AccessTables.putTexts(out, previousHashes);
        AccessTables.putTexts(out.putNumber(overlapEndMillis), groups);
        AccessTables.putRules(out.putFlag(disabled).putText(description), rules);
        return out.toBytes();
    }

    /** Also ends an overlap. */
    public StoredUser withHashes(List<String> next) {
        return new StoredUser(
                List.copyOf(next), List.of(), 0, groups, disabled, description, rules);
    }

    public StoredUser withOverlap(List<String> previous, long endMillis) {
        return new StoredUser(hashes, previous, endMillis, groups, disabled, description, rules);
    }

    public StoredUser withProfile(List<String> memberOf, boolean isDisabled, String text) {
        return new StoredUser(
                hashes,
                previousHashes,
                overlapEndMillis,
                memberOf.stream().distinct().sorted().toList(),
                isDisabled,
                text,
                rules);
    }

    public StoredUser withRules(List<RuleSpec> next) {
        return new StoredUser(
                hashes, previousHashes, overlapEndMillis, groups, disabled, description, next);
    }

    public boolean hasSecretsOf(StoredUser other) {
        return hashes.equals(other.hashes) && previousHashes.equals(other.previousHashes);
    }
}
