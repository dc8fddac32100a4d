/**
 * The HTTP backends of {@code auth.source}: the webhook, and services that were written for other
 * brokers.
 */
@NullMarked
package io.carillon.auth.webhook;

import org.jspecify.annotations.NullMarked;
