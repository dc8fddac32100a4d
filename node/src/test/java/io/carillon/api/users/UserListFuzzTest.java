package io.carillon.api.users;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.api.Refused;
import io.carillon.api.v1.ImportedUser;
import io.carillon.testing.Cost;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Any file yields distinct named users in line order, or is rejected before the first one. */
final class UserListFuzzTest {
    @FuzzTest
    void anyFile(byte[] input) {
        Cost.check(input.length, () -> check(input));
    }

    private static void check(byte[] input) {
        List<ImportedUser> users = new ArrayList<>();
        try {
            UserList.read(input, new UserImportReport(), users::add);
        } catch (Refused _) {
            assertEquals(List.of(), users);
        }
        Set<String> names = new HashSet<>(Set.of(""));
        long line = 0;
        for (ImportedUser user : users) {
            assertTrue(names.add(user.getName()) && user.getLine() > line);
            line = user.getLine();
        }
    }
}
