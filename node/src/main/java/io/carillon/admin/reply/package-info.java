/** Helpers for admin responses: waiting for loops, and converting messages and subscriptions. */
@NullMarked
package io.carillon.admin.reply;

import org.jspecify.annotations.NullMarked;
