package io.carillon.auth.source;

import io.carillon.auth.Grant;
import io.carillon.auth.Identity;
import io.carillon.auth.Login;
import io.carillon.auth.Proof;
import io.carillon.auth.SourceRules;
import io.carillon.auth.remote.CallFailure;
import io.carillon.config.auth.SourceConfig;
import io.carillon.loop.AnyThread;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A login that an external source (a service or database) has accepted, and its rechecks. A source
 * rejects a used one-time password just like a deleted account. So with {@code reusablePasswords}
 * off, a rejection withdraws the login only if its password has worked twice, or an operator named
 * the user.
 */
@AnyThread
public final class SourceLogin implements Proof {
    private static final CompletableFuture<?> DONE = CompletableFuture.completedFuture(true);

    private static final long NEVER = Long.MAX_VALUE;

    /**
     * A JWT or a TOTP code. An early repeat would pass, and its expiry then look like a withdrawal.
     */
    private static final Pattern SHORT_LIVED = Pattern.compile("eyJ.*|\\d{6,8}");

    private enum Password {
        UNTESTED,
        REUSABLE,
        USED_UP
    }

    private final AuthSource source;
    private final SourceChain chain;
    private final String key;
    private final Login login;
    private final long connectedAt;
    private final long untestedNanos;
    private volatile LoginAnswer answer;
    private volatile @Nullable SourceRules rules;
    private volatile long checkedAt;
    private volatile Password password;
    private volatile boolean wasSuperuser;
    private volatile boolean repeated;
    private volatile @Nullable String withdrawn;

    // Describes the current run of rechecks that got a bare 404.
    private boolean othersDecided;
    private long notFoundSince = NEVER;
    private volatile long notFoundAt;

    /** Null while the login is based only on a cached answer for an earlier connection. */
    private volatile @Nullable CompletableFuture<?> confirmation;

    SourceLogin(
            AuthSource source,
            SourceChain chain,
            String key,
            Login login,
            Dated<LoginAnswer> accepted,
            boolean cached) {
        SourceConfig.Recheck recheck = source.config().recheck();
        this.source = source;
        this.chain = chain;
        this.key = key;
        this.login = recheck.intervalMillis() == 0 ? login.withPassword(null) : login;
        connectedAt = chain.clock().now();
        answer = accepted.value();
        rules = answer.rules();
        checkedAt = accepted.askedAt();
        wasSuperuser = answer.isSuperuser();
        repeated = accepted.repeats() > 0 || login.password() == null;
        password = recheck.reusablePasswords() || repeated ? Password.REUSABLE : Password.UNTESTED;
        confirmation = cached && recheck.intervalMillis() > 0 ? null : DONE;
        boolean repeatsEarly =
                password == Password.UNTESTED
                        && answer.grant().expiry() == null
                        && !SHORT_LIVED
                                .matcher(
                                        new String(
                                                RequestValues.of(login).password(),
                                                StandardCharsets.ISO_8859_1))
                                .matches();
        untestedNanos = repeatsEarly ? source.reserveRepeat() : NEVER;
    }

    /** Null unless a source has accepted the client, and rechecks its logins. */
    public static @Nullable SourceLogin recheckedOf(Identity client) {
        return client.proof() instanceof SourceLogin own
                        && own.source().recheck().intervalMillis() > 0
                ? own
                : null;
    }

    SourceConfig source() {
        return source.config();
    }

    public SourceChain chain() {
        return chain;
    }

    public Login login() {
        return login;
    }

    public Grant grant() {
        return answer.grant();
    }

    public @Nullable SourceRules rules() {
        return rules;
    }

    /** Whether the login has topic rules, or has ever been a superuser's. */
    public boolean affectsTopics() {
        return wasSuperuser || rules != null;
    }

    public long checkedAt() {
        return checkedAt;
    }

    /**
     * Returns the time until the next recheck. A new login is repeated soon, and a superuser's at
     * once, to learn whether its password is reusable.
     */
    public long lifetimeNanos() {
        long interval = TimeUnit.MILLISECONDS.toNanos(source().recheck().intervalMillis());
        if (!wasSuperuser) {
            return password == Password.UNTESTED ? Math.min(interval, untestedNanos) : interval;
        }
        return password == Password.UNTESTED ? 0 : Math.min(interval, source.permissionNanos());
    }

    boolean isConfirmed() {
        CompletableFuture<?> current = confirmation;
        return current != null && current.isDone();
    }

    /** Repeats a cached login once, because it may lack a new grant. Never fails. */
    CompletableFuture<?> confirm() {
        CompletableFuture<?> current = confirmation;
        if (current == null) {
            current = recheck(connectedAt).handle((_, _) -> true);
            confirmation = current;
        }
        return current;
    }

    /** Fails, and changes nothing, if the source is unavailable. */
    public CompletableFuture<?> recheck(long notBefore) {
        long namedAt =
                Math.max(
                        chain.clock().namedAt(login.userName()),
                        chain.clock().namedAt(answer.userName()));
        boolean named = namedAt > checkedAt;
        long since = Math.max(Math.max(notBefore, namedAt), Math.max(checkedAt, notFoundAt) + 1);
        if (password == Password.USED_UP && !named) {
            return recheckWithoutPassword(since);
        }
        return source.logins()
                .get(key, since, () -> source.backend().recheck(RequestValues.of(login), answer))
                .thenAccept(fresh -> apply(fresh, named));
    }

    private CompletableFuture<?> recheckWithoutPassword(long notBefore) {
        List<String> fields = source().backend().superuserFields();
        long now = chain.clock().now();
        if (!wasSuperuser || fields.isEmpty() || fields.contains("password")) {
            checkedAt = now;
            return DONE;
        }
        return source.superuser(RequestValues.of(login.withPassword(null)), notBefore)
                .thenAccept(
                        flag -> {
                            rules = flag.value();
                            checkedAt = Math.min(now, flag.askedAt());
                        });
    }

    private synchronized void apply(Dated<LoginAnswer> fresh, boolean named) {
        if (fresh.askedAt() < checkedAt || withdrawn != null) {
            return;
        }
        LoginAnswer latest = fresh.value();
        if (latest.isNotFound() && !named && !isAccountMissing(fresh.askedAt())) {
            throw new CompletionException(CallFailure.GATEWAY.exception(latest.detail()));
        }
        notFoundSince = NEVER;
        othersDecided = false;
        if (latest.result() == LoginAnswer.Result.ALLOW) {
            answer = latest;
            rules = latest.rules();
            wasSuperuser |= latest.isSuperuser();
            repeated = true;
            password = Password.REUSABLE;
        } else if (password == Password.REUSABLE || named) {
            withdrawn =
                    source().path()
                            + " no longer accepts its login ("
                            + latest.detail()
                            + ")"
                            + (repeated || named
                                    ? ""
                                    : "; if clients have one-time passwords, set its reusablePasswords to false");
            rules = SourceRules.always(false, withdrawn);
        } else {
            password = Password.USED_UP;
            source.warnOfKeptLogin(login.clientId());
        }
        checkedAt = fresh.askedAt();
    }

    /**
     * Records a 404, and returns true if it repeats after the source has decided on another login,
     * so that it concerns the account.
     */
    private boolean isAccountMissing(long askedAt) {
        boolean proven = othersDecided;
        notFoundAt = askedAt;
        notFoundSince = Math.min(notFoundSince, askedAt);
        othersDecided = source.logins().hasDecidedSince(notFoundSince);
        return proven;
    }

    @Override
    public @Nullable String whyWithdrawn() {
        return withdrawn;
    }

    @Override
    public boolean isFromSource() {
        return true;
    }
}
