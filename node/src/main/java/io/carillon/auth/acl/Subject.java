package io.carillon.auth.acl;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The client that rules are checked for.
 *
 * @param userName null for an anonymous client
 */
record Subject(@Nullable String userName, String clientId, Set<String> groups) {}
