/**
 * Paces messages to the speed of a client's link, so that responses don't wait behind a backlog.
 */
@NullMarked
package io.carillon.net.send;

import org.jspecify.annotations.NullMarked;
