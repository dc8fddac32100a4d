/**
 * Admin requests that list subscriptions and messages, publish and subscribe; see {@link
 * io.carillon.admin.message.MessageAnswers}.
 */
@NullMarked
package io.carillon.admin.message;

import org.jspecify.annotations.NullMarked;
