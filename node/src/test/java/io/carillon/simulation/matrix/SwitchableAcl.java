package io.carillon.simulation.matrix;

import io.carillon.auth.Access;
import io.carillon.auth.AuthResult;
import io.carillon.auth.Authorizer;
import io.carillon.auth.Identity;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.record.Author;
import io.carillon.record.Principal;
import io.carillon.shard.api.PublishRights;
import io.carillon.shard.api.ReplayRights;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Allows everything, until publishers or receivers lose the topics under test. */
final class SwitchableAcl implements Authorizer, PublishRights {
    private String deniedUser = "";
    private long generation;

    /** A client's user is its ID up to the first hyphen. */
    static Access access(Authorizer authorizer) {
        return new Access(
                (login, answer) ->
                        answer.accept(
                                new AuthResult.Accepted(
                                        Identity.of(login.clientId().split("-", 2)[0], login))),
                List.of(),
                authorizer);
    }

    void deny(String user) {
        deniedUser = user;
        generation++;
    }

    void allowAll() {
        deny("");
    }

    private boolean allows(@Nullable String user, String topic) {
        return !deniedUser.equals(user)
                || topic.startsWith(Fixture.UNRELATED)
                || topic.startsWith(Fixture.PERMITTED);
    }

    @Override
    public boolean mayPublish(Identity identity, Topic topic, QoS qos, boolean retain) {
        return allows(identity.userName(), topic.name());
    }

    @Override
    public CompletableFuture<Boolean> mayPublish(
            Kind kind, Author author, Topic topic, QoS qos, boolean retain) {
        return CompletableFuture.completedFuture(
                allows(author.principal().userName(), topic.name()));
    }

    @Override
    public boolean maySubscribe(Identity identity, TopicFilter filter, QoS qos) {
        return allows(identity.userName(), filter.pattern());
    }

    @Override
    public CompletableFuture<ReplayRights> ofReader(String clientId, Principal principal) {
        String user = principal.userName();
        return CompletableFuture.completedFuture(
                new ReplayRights(
                        _ -> !deniedUser.equals(user), topic -> allows(user, topic.name())));
    }

    @Override
    public long generation() {
        return generation;
    }
}
