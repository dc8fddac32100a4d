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
@Command(name = "token", description = "Manages admin API tokens.")
final class TokenCommand {
    private static final int RANDOM_BYTES = 32;

    @ParentCommand Carillonctl ctl;

    @Command(
            description = {
                "Generates a token locally. Prints the token and a line for the admin.tokens file, which"
                        + " contains only its hash."
            })
    void create(
            @Parameters(index = "0", paramLabel = "NAME", description = "Token name.") String name,
            @Parameters(index = "1", paramLabel = "ROLE", description = "read, operate or admin.")
                    String role) {
        if (Role.of(role).isEmpty()) {
            throw new Problem(
                    Problem.Kind.WRONG_ARGUMENTS,
                    "unknown role " + role + "; use read, operate or admin");
        }
        if (!name.matches("\\S{1,128}")) {
            throw new Problem(
                    Problem.Kind.WRONG_ARGUMENTS,
                    "the name must have 1 to 128 characters and no spaces");
        }
        byte[] random = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(random);
        String token = Base64.getUrlEncoder().withoutPadding().encodeToString(random);
        ctl.out().raw(token + System.lineSeparator());
        ctl.out().note(name + " " + role + " " + TokenFile.sha256(token));
    }
}
