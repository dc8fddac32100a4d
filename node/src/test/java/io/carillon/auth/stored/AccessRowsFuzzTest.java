package io.carillon.auth.stored;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.auth.acl.RuleSpec;
import io.carillon.testing.Cost;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** Rows of users, groups and access settings are rejected, or survive a round trip. */
final class AccessRowsFuzzTest {
    static Stream<byte[]> rows() {
        List<String> texts = List.of("a/%c/#", "b");
        List<RuleSpec> rules = List.of(new RuleSpec(true, "all", texts, texts, false, 1, true));
        return Stream.of(
                new StoredUser(texts, texts, 5, texts, true, "pump", rules, Map.of("a", "b"))
                        .encode(),
                new StoredGroup(false, "pumps", rules).encode(),
                new StoredSettings(true, false).encode(),
                new FileEdit(1, texts, 2).encode());
    }

    @MethodSource("rows")
    @FuzzTest
    void anyRow(byte[] data) {
        Cost.check(
                data.length,
                () -> {
                    check(data, StoredUser::decode, StoredUser::encode);
                    check(data, StoredGroup::decode, StoredGroup::encode);
                    check(data, StoredSettings::decode, StoredSettings::encode);
                    check(data, FileEdit::decode, FileEdit::encode);
                });
    }

    private static <T> void check(
            byte[] data, Function<byte[], T> decode, Function<T, byte[]> encode) {
        T row;
        try {
            row = decode.apply(data);
        } catch (IllegalArgumentException _) {
            return;
        }
        assertEquals(row, decode.apply(encode.apply(row)));
    }
}
