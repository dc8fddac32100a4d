package io.carillon.auth;

import io.carillon.loop.AnyThread;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Knows clients by their ids alone, at listeners whose protocol has no passwords. That proves as
 * much as the network does: who reaches the listener can take any of these ids.
 *
 * @param users by client ids, by the names of listeners; clients of others are not known
 */
@AnyThread
public record AssignedUsers(Map<String, Map<String, String>> users) implements CredentialCheck {
    @Override
    public String name() {
        return "mqttsn.users";
    }

    @Override
    public void check(Login login, Consumer<Optional<AuthResult.Final>> answer) {
        String user = users.getOrDefault(login.listener(), Map.of()).get(login.clientId());
        answer.accept(
                Optional.ofNullable(user)
                        .map(
                                name ->
                                        new AuthResult.Accepted(
                                                Identity.forClientId(name, login, Grant.NONE))));
    }
}
