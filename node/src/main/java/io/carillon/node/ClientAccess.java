package io.carillon.node;

import io.carillon.address.AddressGroups;
import io.carillon.auth.Access;
import io.carillon.auth.AnonymousAuthenticator;
import io.carillon.auth.AuthException;
import io.carillon.auth.Authenticator;
import io.carillon.auth.AuthenticatorChain;
import io.carillon.auth.BanCheck;
import io.carillon.auth.ClientIdRule;
import io.carillon.auth.CredentialCheck;
import io.carillon.auth.EnhancedAuthenticator;
import io.carillon.auth.FailedAttempts;
import io.carillon.auth.GrantedTopics;
import io.carillon.auth.Identity;
import io.carillon.auth.ListenerLogins;
import io.carillon.auth.TrustedUserNames;
import io.carillon.auth.acl.AclException;
import io.carillon.auth.acl.AclFile;
import io.carillon.auth.acl.ListenerAcls;
import io.carillon.auth.certificate.CertificateCheck;
import io.carillon.auth.certificate.CertifiedMethod;
import io.carillon.auth.jwt.TokenCheck;
import io.carillon.auth.password.LoginCounts;
import io.carillon.auth.password.PasswordFile;
import io.carillon.auth.webhook.WebhookCheck;
import io.carillon.bridge.Bridges;
import io.carillon.config.CarillonConfig;
import io.carillon.config.auth.AuthConfig;
import io.carillon.config.auth.CertificateName;
import io.carillon.config.auth.PasswordConfig;
import io.carillon.config.listener.ListenerAccess;
import io.carillon.config.listener.ListenerConfig;
import io.carillon.config.node.MqttKeys;
import io.carillon.node.deployment.StartException;
import io.carillon.shard.api.PublishRights;
import io.carillon.watch.FileWatch;
import io.carillon.watch.Reloadable;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds authentication and authorization from the configuration. */
final class ClientAccess implements Reloadable, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.node");

    private static final long LOOK_MILLIS = 1_000;

    private final ShutdownStack parts;
    private final LoginCounts logins = new LoginCounts();
    private final Optional<PasswordLogins> passwords;
    private final Map<PasswordConfig, PasswordLogins> passwordFiles = new LinkedHashMap<>();

    /** Shared by the listeners of a file, so that they share its cache of verified passwords. */
    private final Map<PasswordLogins, CredentialCheck> passwordChecks = new HashMap<>();

    private final Optional<CredentialCheck> tokens;
    private final Optional<CredentialCheck> webhook;
    private final ListenerAcls rules;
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

        long begin = System.nanoTime();
        FailedAttempts failures =
                new FailedAttempts(
                        auth.failuresMax(),
                        new AddressGroups(config.get(MqttKeys.IPV6_PREFIX_LENGTH)),
                        () -> System.nanoTime() - begin,
                        logins.heldOff());
        tokens =
                auth.jwt().isPresent()
                        ? Optional.of(
                                parts.add(
                                        "tokens",
                                        new TokenCheck(auth.jwt().get(), clock, failures)))
                        : Optional.empty();
        for (PasswordConfig file : config.passwordFiles()) {
            passwordFiles.put(
                    file,
                    parts.add("passwords", PasswordLogins.start(file, failures, logins, timer)));
        }
        passwords = auth.passwords().map(passwordFiles::get);
        webhook =
                auth.webhook().isPresent()
                        ? Optional.of(
                                parts.add(
                                        "webhook",
                                        new WebhookCheck(auth.webhook().get(), clock, failures)))
                        : Optional.empty();
        Map<String, ListenerLogins.Methods> byListener = new HashMap<>();
        for (ListenerConfig listener : config.listeners().values()) {
            AuthConfig effective = listener.access().applyTo(auth);
            LOG.info("{}", AccessSummary.of(listener, effective, checks(effective)));
            byListener.put(listener.name(), methods(config, listener.access()));
        }
        ListenerLogins authenticator =
                new ListenerLogins(byListener, methods(config, ListenerAccess.INHERITED));
        rules = rules(config);
        for (AclFile file : rules.files()) {
            parts.add(
                    "ACL watcher",
                    FileWatch.start(List.of(file.path()), timer, LOOK_MILLIS, file::reload));
            if (file.goesByClientId()
                    && config.listeners().values().stream()
                            .anyMatch(
                                    listener ->
                                            !config.usesUserNameAsClientId(listener)
                                                    && listener.access()
                                                            .applyTo(auth)
                                                            .leavesClientIdsFree())) {
                LOG.warn(
                        "{} has rules for client IDs (%c, client), but any user may claim any unused client ID: use"
                                + " %u and user, or set auth.clientId",
                        file.path());
            }
            if (file.goesByUserName() && !config.namesUsers()) {
                LOG.warn(
                        "{} has rules for users (user, group, %u) that never apply: only authenticated user names"
                                + " count, and no authentication method is configured. Set auth.passwords.file or another method",
                        file.path());
            }
        }
        access =
                new Access(
                        authenticator,
                        authenticator.enhanced(),
                        new GrantedTopics(rules),
                        bans,
                        new ClientIdRule(
                                auth.clientId(),
                                auth.certificate().clientId() != CertificateName.NONE));
    }

    /** The cheapest check comes first; the webhook last, because it may know every client. */
    private List<CredentialCheck> checks(AuthConfig auth) {
        List<CredentialCheck> checks = new ArrayList<>();
        tokens.ifPresent(checks::add);
        auth.passwords()
                .map(passwordFiles::get)
                .map(
                        users ->
                                passwordChecks.computeIfAbsent(
                                        users, _ -> users.check(webhook.isPresent())))
                .ifPresent(checks::add);
        webhook.ifPresent(checks::add);
        return checks;
    }

    private ListenerLogins.Methods methods(CarillonConfig config, ListenerAccess listener) {
        AuthConfig auth = listener.applyTo(config.auth());
        CertificateCheck certificates = new CertificateCheck(auth.certificate());
        List<CredentialCheck> checks =
                new ArrayList<>(List.of(certificates, Sensors.users(config)));
        checks.addAll(checks(auth));
        Authenticator anonymous = new AnonymousAuthenticator(auth.allowAnonymous());
        return new ListenerLogins.Methods(
                new AuthenticatorChain(
                        checks,
                        listener.trustUserName() ? new TrustedUserNames(anonymous) : anonymous),
                auth.passwords().map(passwordFiles::get).stream()
                        .flatMap(users -> users.methods().stream())
                        .<EnhancedAuthenticator>map(
                                method -> new CertifiedMethod(method, certificates))
                        .toList());
    }

    private static ListenerAcls rules(CarillonConfig config) throws StartException {
        try {
            return new ListenerAcls(config);
        } catch (AclException e) {
            throw new StartException("the ACL can't be used:\n" + e.getMessage());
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
        return rules.files().isEmpty()
                ? PublishRights.UNCHANGED
                : (author, topic, qos, retain) ->
                        Bridges.isSession(author.clientId())
                                || rules.mayPublishAtAnyListener(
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

    /** The global password file and those of listeners. */
    List<PasswordFile> passwordFiles() {
        return passwordFiles.values().stream().map(PasswordLogins::file).toList();
    }

    /** The global ACL file and those of listeners. */
    List<AclFile> rules() {
        return rules.files();
    }

    @Override
    public void reload() {
        parts.reload();
    }

    @Override
    public void close() {
        parts.close();
    }
}
