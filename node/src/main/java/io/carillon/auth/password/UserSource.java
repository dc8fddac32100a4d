package io.carillon.auth.password;

import io.carillon.loop.AnyThread;
import java.util.concurrent.CompletableFuture;

/** Where password and SCRAM authentication find users. */
@AnyThread
public interface UserSource {
    /** Does not block. Fails if this node cannot tell which passwords are valid. */
    CompletableFuture<Credentials> lookup(String name);

    /** False if password authentication has never been set up. */
    boolean isInUse();

    /**
     * The users that unknown names imitate, so that neither timing nor salts reveal which exist.
     */
    Users decoys();
}
