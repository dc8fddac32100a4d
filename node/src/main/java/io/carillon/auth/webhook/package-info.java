/**
 * Asks a service of the administrator's about clients: {@link
 * io.carillon.auth.webhook.WebhookCheck}. {@code CallLimiter} bounds how many questions are under
 * way, {@code AnswerCache} remembers answers.
 */
@NullMarked
package io.carillon.auth.webhook;

import org.jspecify.annotations.NullMarked;
