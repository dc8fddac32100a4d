package io.carillon.config.auth;

/** An authentication method that a listener can offer. */
public enum LoginMethod {
    CERTIFICATE,
    JWT,
    PASSWORD,
    WEBHOOK,
    INTROSPECTION,
    SOURCES
}
