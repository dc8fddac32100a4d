package io.carillon.admin.user;

import io.carillon.admin.reply.Handlers;
import io.carillon.admin.undo.ChangeHistory;
import io.carillon.api.Refused;
import io.carillon.api.between.CountUserSessions;
import io.carillon.api.between.PreviewAccess;
import io.carillon.api.between.PurgeUser;
import io.carillon.api.server.NodeFanOut;
import io.carillon.api.v1.AccessImpact;
import io.carillon.auth.Access;
import io.carillon.auth.acl.ListenerAcls;
import io.carillon.auth.stored.PasswordFileEdits;
import io.carillon.auth.stored.ProposedChange;
import io.carillon.auth.stored.StoredAccess;
import io.carillon.config.CarillonConfig;
import io.carillon.net.ConnectionAdmin;
import io.carillon.shard.Shards;
import io.grpc.BindableService;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Wires the services and node handlers of this package. */
public record AccessAdmin(
        CarillonConfig config,
        Access access,
        StoredAccess stored,
        ListenerAcls acls,
        Optional<PasswordFileEdits> passwordFile,
        ConnectionAdmin connections,
        Shards shards) {
    /** Registers the handlers and returns the services. */
    public List<BindableService> install(
            Handlers handlers, NodeFanOut nodes, ChangeHistory history) {
        new UserAnswers(passwordFile).register(handlers);
        new AclAnswers(nodes.self(), access, stored, acls.files(), config.listeners().keySet())
                .register(handlers);
        handlers.on(PreviewAccess.class, request -> preview(request, nodes));

        SessionOwners owners = new SessionOwners(shards);
        UserPurge purge = new UserPurge(nodes, shards, owners);
        handlers.on(CountUserSessions.class, owners::count);
        handlers.on(PurgeUser.class, purge::handle);
        DryRuns dryRuns = new DryRuns(nodes);
        GlobalRows rows = new GlobalRows(history.store(), dryRuns);
        UserChanges users =
                new UserChanges(
                        new UserRepository(
                                history.store(),
                                passwordFile,
                                new NodeFiles(nodes),
                                new NewNames(
                                        stored.store(),
                                        nodes,
                                        shards.count(),
                                        config.admin().users()),
                                InstantSource.system()),
                        dryRuns);
        history.register(new UserResource(users.users()));
        history.register(new FileUserResource(users.users()));
        history.register(new RulesResource(history.store(), true));
        history.register(new RulesResource(history.store(), false));
        history.register(new SettingsResource(history.store()));
        return List.of(
                new ApplyApi(users.users(), dryRuns),
                new UserApi(nodes, users),
                new RevocationApi(stored.store(), users.users(), purge),
                new GroupApi(rows),
                new AclApi(nodes, new AclChanges(rows, users, config, acls.files())));
    }

    private AccessImpact preview(PreviewAccess request, NodeFanOut nodes) throws Refused {
        byte[] value = request.getValue().isEmpty() ? null : request.getValue().toByteArray();
        ProposedChange change =
                new ProposedChange(
                        stored.policy(), acls, request.getTable(), request.getKey(), value);
        return new ImpactScan(nodes, connections, access, change).run(request.getBudgetMillis());
    }
}
