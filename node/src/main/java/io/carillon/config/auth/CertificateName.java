package io.carillon.config.auth;

/** A name in a client's certificate. */
public enum CertificateName {
    /** Nothing. */
    NONE,
    /** The common name of its subject. */
    CN,
    /** The whole subject, as RFC 2253 writes it. */
    DN,
    /** An alternative name that is a host name. */
    SAN_DNS,
    /** An alternative name that is a mail address. */
    SAN_EMAIL,
    /** An alternative name that is a URI. */
    SAN_URI
}
