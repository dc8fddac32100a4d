package io.carillon.node;

import io.carillon.address.AddressGroups;
import io.carillon.auth.Access;
import io.carillon.auth.AnonymousAuthenticator;
import io.carillon.auth.AuthException;
import io.carillon.auth.AuthenticatorChain;
import io.carillon.auth.Authorizer;
import io.carillon.auth.BanCheck;
import io.carillon.auth.ClientIdRule;
import io.carillon.auth.CredentialCheck;
import io.carillon.auth.EnhancedAuthenticator;
import io.carillon.auth.FailedAttempts;
import io.carillon.auth.GrantedTopics;
import io.carillon.auth.Identity;
import io.carillon.auth.acl.AclException;
import io.carillon.auth.acl.AclFile;
import io.carillon.auth.certificate.CertificateCheck;
import io.carillon.auth.certificate.CertifiedMethod;
import io.carillon.auth.jwt.TokenCheck;
import io.carillon.auth.password.LoginCounts;
import io.carillon.auth.webhook.WebhookCheck;
import io.carillon.bridge.Bridges;
import io.carillon.config.CarillonConfig;
import io.carillon.config.auth.AclKeys;
import io.carillon.config.auth.AuthConfig;
import io.carillon.config.auth.CertificateName;
import io.carillon.config.listener.ListenerConfig;
import io.carillon.config.node.MqttKeys;
import io.carillon.node.deployment.StartException;
import io.carillon.shard.api.PublishRights;
import io.carillon.watch.FileWatch;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds authentication and authorization from the configuration. */
final class ClientAccess implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.node");

    private static final long LOOK_MILLIS = 1_000;

    private final ShutdownStack parts;
    private final LoginCounts logins = new LoginCounts();
    private final Optional<PasswordLogins> passwords;
    private final Optional<AclFile> rules;
    private final Access access;

    private ClientAccess(
            CarillonConfig config,
            ScheduledExecutorService timer,
            BanCheck bans,
            ShutdownStack parts)
            throws StartException, AuthException {
        this.parts = parts;
        AuthConfig auth = config.auth();
        InstantSource clock = InstantSource.system();
        CertificateCheck certificates = new CertificateCheck(auth.certificate());
        long begin = System.nanoTime();
        FailedAttempts failures =
                new FailedAttempts(
                        auth.failuresMax(),
                        new AddressGroups(config.get(MqttKeys.IPV6_PREFIX_LENGTH)),
                        () -> System.nanoTime() - begin,
                        logins.heldOff());
        // What costs least comes first; the webhook last, as it may know everybody.
        List<CredentialCheck> checks = new ArrayList<>();
        List<EnhancedAuthenticator> methods = new ArrayList<>();
        if (auth.jwt().isPresent()) {
            checks.add(parts.add("tokens", new TokenCheck(auth.jwt().get(), clock, failures)));
        }
        if (auth.passwords().isPresent()) {
            PasswordLogins users =
                    parts.add(
                            "passwords",
                            PasswordLogins.start(auth.passwords().get(), failures, logins, timer));
            checks.add(users.check(auth.webhook().isPresent()));
            for (EnhancedAuthenticator method : users.methods()) {
                methods.add(new CertifiedMethod(method, certificates));
            }
            passwords = Optional.of(users);
        } else {
            passwords = Optional.empty();
        }
        if (auth.webhook().isPresent()) {
            checks.add(
                    parts.add("webhook", new WebhookCheck(auth.webhook().get(), clock, failures)));
        }
        for (ListenerConfig listener : config.listeners().values()) {
            LOG.info("{}", AccessSummary.of(listener, auth, checks));
        }
        checks.addFirst(Sensors.users(config));
        checks.addFirst(certificates);
        rules = rules(config);
        if (rules.isPresent()) {
            AclFile file = rules.get();
            parts.add(
                    "eye on the access rules",
                    FileWatch.start(List.of(file.path()), timer, LOOK_MILLIS, file::reload));
            if (file.goesByClientId() && auth.leavesClientIdsFree()) {
                LOG.warn(
                        "{} has rules for client ids (%c, client), and any user may have any client"
                                + " id that is free: use %u and user, or set auth.clientId",
                        file.path());
            }
            if (file.goesByUserName() && !config.namesUsers()) {
                LOG.warn(
                        "{} has rules for users (user, group, %u) that apply to nobody: a user name"
                                + " counts only if it is proven, and clients have no way to do"
                                + " that. Set auth.passwords.file or another way to log in",
                        file.path());
            }
        }
        access =
                new Access(
                        new AuthenticatorChain(
                                checks, new AnonymousAuthenticator(auth.allowAnonymous())),
                        methods,
                        new GrantedTopics(
                                rules.<Authorizer>map(file -> file).orElse(Authorizer.ALLOW_ALL)),
                        bans,
                        new ClientIdRule(
                                auth.clientId(),
                                auth.certificate().clientId() != CertificateName.NONE));
    }

    private static Optional<AclFile> rules(CarillonConfig config) throws StartException {
        try {
            return config.find(AclKeys.FILE).isPresent()
                    ? Optional.of(AclFile.open(config.find(AclKeys.FILE).get()))
                    : Optional.empty();
        } catch (AclException e) {
            throw new StartException("the access rules can't be used:\n" + e.getMessage());
        }
    }

    /**
     * Reads the files that are configured, has an eye on them, and says in the log who may connect.
     *
     * @param timer not blocked by it
     * @param bans looked at before anything else
     * @throws StartException if one of the files can't be used
     */
    static ClientAccess open(CarillonConfig config, ScheduledExecutorService timer, BanCheck bans)
            throws StartException {
        ShutdownStack parts = new ShutdownStack();
        try {
            return new ClientAccess(config, timer, bans, parts);
        } catch (AuthException e) {
            parts.close();
            throw new StartException(String.valueOf(e.getMessage()));
        } catch (StartException e) {
            parts.close();
            throw e;
        }
    }

    /** For connections to ask. */
    Access access() {
        return access;
    }

    /**
     * Whether those who published something may do so now; rules for clients are not for bridges.
     */
    PublishRights rights() {
        return rules.isEmpty()
                ? PublishRights.UNCHANGED
                : (author, topic, qos, retain) ->
                        Bridges.isSession(author.clientId())
                                || access.mayPublish(
                                        Identity.absent(
                                                author.clientId(),
                                                author.principal().userName(),
                                                author.principal().groups()),
                                        topic,
                                        qos,
                                        retain);
    }

    /** Users with passwords, if there is a file of them. */
    Optional<PasswordLogins> passwords() {
        return passwords;
    }

    /** What became of log-ins with a password. */
    LoginCounts logins() {
        return logins;
    }

    /** The access rules, if there is a file of them. */
    Optional<AclFile> rules() {
        return rules;
    }

    @Override
    public void close() {
        parts.close();
    }
}
