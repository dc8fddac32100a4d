package io.carillon.auth.acl;

/** An unusable ACL file. The message has one line per problem. */
public final class AclException extends Exception {
    private static final long serialVersionUID = 1L;

    AclException(String problems) {
        super(problems, null, false, false);
    }
}
