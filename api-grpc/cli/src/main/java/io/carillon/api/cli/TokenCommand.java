package io.carillon.api.cli;

import io.carillon.api.access.Role;
import io.carillon.api.access.TokenFile;
import io.carillon.api.cli.connect.Problem;
import java.security.SecureRandom;
import java.util.Base64;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Tokens to log in with. */
@Command(name = "token", description = "Tokens for the nodes' file admin.tokens.")
final class TokenCommand {
    private static final int RANDOM_BYTES = 32;

    @ParentCommand Carillonctl ctl;

    @Command(
            description = {
                "Makes a token. Calls no node: the token is printed, and its line for the file"
                        + " admin.tokens, which has no secret in it, is written beside it."
            })
    void create(
            @Parameters(index = "0", paramLabel = "NAME", description = "Who gets it.") String name,
            @Parameters(index = "1", paramLabel = "ROLE", description = "read, operate or admin.")
                    String role) {
        if (Role.of(role).isEmpty()) {
            throw new Problem(
                    Problem.Kind.WRONG_ARGUMENTS,
                    "there is no role " + role + "; there are read, operate and admin");
        }
        if (!name.matches("\\S{1,128}")) {
            throw new Problem(
                    Problem.Kind.WRONG_ARGUMENTS, "a name has no spaces, and 1 to 128 characters");
        }
        byte[] random = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(random);
        String token = Base64.getUrlEncoder().withoutPadding().encodeToString(random);
        ctl.out().raw(token + System.lineSeparator());
        ctl.out().note(name + " " + role + " " + TokenFile.sha256(token));
    }
}
