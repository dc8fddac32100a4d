package io.carillon.admin.reply;

import com.google.rpc.Code;
import io.carillon.api.Refused;
import io.carillon.auth.Access;
import io.carillon.auth.Identity;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The MQTT identities of API tokens that act under a user's ACL. Blocks.
 *
 * @param users finds a user; empty if it is unknown or disabled
 * @param externalRules whether an external source authorizes clients
 */
public record TokenUsers(
        Access access,
        Function<String, CompletableFuture<Optional<Identity>>> users,
        boolean externalRules) {
    /** Whether clients are under rules that do not apply to a token. */
    public boolean bypassesRules() {
        return externalRules || !access.listeners().isEmpty();
    }

    public Identity identity(String tokenName, String userName, InetSocketAddress address)
            throws Refused {
        String clientId = tokenName.replaceFirst("^token:", "\\$token/");
        return MetadataCalls.await(users.apply(userName))
                .map(
                        user ->
                                new Identity(
                                        clientId,
                                        user.userName(),
                                        null,
                                        address,
                                        user.listener(),
                                        user.grant(),
                                        user.proof(),
                                        user.account()))
                .filter(identity -> access.whyLogin(identity).allowed())
                .orElseThrow(
                        () ->
                                new Refused(
                                        Code.PERMISSION_DENIED,
                                        "the token's user "
                                                + userName
                                                + " does not exist, is disabled or is banned; ask an admin"));
    }
}
