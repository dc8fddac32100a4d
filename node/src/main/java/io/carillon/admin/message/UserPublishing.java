package io.carillon.admin.message;

import io.carillon.admin.reply.Handlers;
import io.carillon.admin.reply.TokenUsers;
import io.carillon.api.between.PublishAsUser;
import io.carillon.auth.Identity;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;

/** Publishes for a token with the publish role, under its user's ACL. Blocks. */
public record UserPublishing(Publishing publishing, TokenUsers users) {
    public void register(Handlers handlers) {
        handlers.on(
                PublishAsUser.class,
                request -> {
                    Identity user =
                            users.identity(
                                    request.getTokenName(), request.getUser(), address(request));
                    return request.hasBatch()
                            ? new BatchPublishing(publishing, user).publish(request.getBatch())
                            : publishing.publish(request.getSingle(), user);
                });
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
