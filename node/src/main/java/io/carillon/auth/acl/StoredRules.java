package io.carillon.auth.acl;

import io.carillon.auth.Identity;
import io.carillon.loop.AnyThread;
import java.util.Collection;

/** The ACL rules in the metadata store. All calls answer from memory. */
@AnyThread
public interface StoredRules {
    /** False only if no stored rule or setting affects the client. Cheap. */
    boolean mayAffect(Identity identity);

    /** Whether any client may have a rule. Rules of single users count even after their removal. */
    boolean hasRules();

    boolean deniesByDefault();

    RuleSet global();

    RuleSet ofGroup(String name);

    /** The deny rules of each group that has any. */
    Collection<RuleSet> groupDenyRules();

    RuleSet ofUser(Identity identity);

    /** Changes after a permission may have changed. */
    long generation();
}
