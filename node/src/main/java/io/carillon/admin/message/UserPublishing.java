package io.carillon.admin.message;

import com.google.rpc.Code;
import io.carillon.admin.reply.Handlers;
import io.carillon.admin.reply.MetadataCalls;
import io.carillon.api.Refused;
import io.carillon.api.between.PublishAsUser;
import io.carillon.auth.Access;
import io.carillon.auth.Identity;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Publishes for a token with the publish role, under its user's ACL. Blocks.
 *
 * @param users finds a user; empty if it is unknown or disabled
 */
public record UserPublishing(
        Publishing publishing,
        Access access,
        Function<String, CompletableFuture<Optional<Identity>>> users) {
    public void register(Handlers handlers) {
        handlers.on(
                PublishAsUser.class,
                request -> {
                    Identity user = identity(request);
                    return request.hasBatch()
                            ? new BatchPublishing(publishing, user).publish(request.getBatch())
                            : publishing.publish(request.getSingle(), user);
                });
    }

    private Identity identity(PublishAsUser request) throws Refused {
        String clientId = request.getTokenName().replaceFirst("^token:", "\\$token/");
        return MetadataCalls.await(users.apply(request.getUser()))
                .map(
                        user ->
                                new Identity(
                                        clientId,
                                        user.userName(),
                                        null,
                                        address(request),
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
                                                + request.getUser()
                                                + " does not exist, is disabled or is banned; ask an admin"));
    }

    private static InetSocketAddress address(PublishAsUser request) {
        try {
            return new InetSocketAddress(
                    InetAddress.getByAddress(request.getAddress().toByteArray()), 0);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("not an IP address", e);
        }
    }
}
