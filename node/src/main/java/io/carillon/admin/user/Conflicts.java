package io.carillon.admin.user;

import com.google.rpc.Code;
import io.carillon.api.Refused;
import io.carillon.api.server.Reply;

/** Repeats a read-modify-write that lost a compare-and-set. */
final class Conflicts {
    private static final int ATTEMPTS = 10;

    private Conflicts() {}

    static <T> T retry(Reply.One<T> change) throws Refused {
        for (int attempt = 1; ; attempt++) {
            try {
                return change.find();
            } catch (Refused e) {
                if (e.code() != Code.ABORTED || attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }
}
