package io.carillon.auth.webhook;

import io.carillon.auth.AuthException;
import io.carillon.auth.Identity;
import io.carillon.auth.Login;
import io.carillon.auth.source.LoginAnswer;
import io.carillon.config.ConfigException;
import io.carillon.config.Configs;
import java.time.Instant;
import java.util.Optional;

/** Reads webhook responses without a server. The group "blocked" has a deny rule. */
public final class Answers {
    private final AnswerReader reader;

    public Answers(String... settings) {
        try {
            reader =
                    new AnswerReader(
                            Configs.read("auth: {http: {url: 'http://127.0.0.1/'}}", settings)
                                    .auth()
                                    .webhook()
                                    .orElseThrow(),
                            "blocked"::equals);
        } catch (ConfigException e) {
            throw new AssertionError(e);
        }
    }

    Optional<LoginAnswer> read(int status, String json) throws AuthException {
        return reader.read(status, json, "ann");
    }

    LoginAnswer parse(String json) throws AuthException {
        return read(200, json).orElseThrow(() -> new AuthException("no result"));
    }

    /** Empty if the client is rejected. */
    public Optional<Identity> identity(String json, Login login) {
        try {
            return reader.read(200, json, login.userName())
                    .filter(
                            answer ->
                                    answer.result() == LoginAnswer.Result.ALLOW
                                            && !answer.hasExpired(Instant.now()))
                    .map(answer -> Identity.of(answer.userName(), login, answer.grant()));
        } catch (AuthException _) {
            return Optional.empty();
        }
    }
}
