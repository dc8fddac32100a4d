package io.carillon.auth.source;

import io.carillon.auth.AuthException;
import io.carillon.auth.SourceRules;
import io.carillon.config.auth.SourceConfig;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Runs each request of a backend on a virtual thread. */
public abstract class BlockingBackend implements SourceBackend {
    protected final SourceConfig source;

    protected BlockingBackend(SourceConfig source) {
        this.source = source;
    }

    protected abstract LoginAnswer askLogin(RequestValues values) throws AuthException;

    protected abstract SourceRules askRules(RequestValues values) throws AuthException;

    protected boolean askSuperuser(RequestValues values) throws AuthException {
        return false;
    }

    @Override
    public final CompletableFuture<Boolean> superuser(RequestValues values) {
        return start(
                () -> {
                    try {
                        return askSuperuser(values);
                    } catch (UnsendableValue _) {
                        return false;
                    }
                });
    }

    @Override
    public final CompletableFuture<LoginAnswer> login(RequestValues values) {
        return start(
                () -> {
                    try {
                        return askLogin(values);
                    } catch (UnsendableValue e) {
                        return LoginAnswer.of(
                                LoginAnswer.Result.DENY, String.valueOf(e.getMessage()));
                    }
                });
    }

    @Override
    public final CompletableFuture<SourceRules> authorize(RequestValues values) {
        return start(
                () -> {
                    try {
                        return askRules(values);
                    } catch (UnsendableValue e) {
                        return SourceRules.always(false, source.path() + ": " + e.getMessage());
                    }
                });
    }

    protected static <T> CompletableFuture<T> start(Callable<T> request) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return request.call();
                    } catch (Exception e) {
                        throw new CompletionException(e);
                    }
                },
                Thread::startVirtualThread);
    }
}
