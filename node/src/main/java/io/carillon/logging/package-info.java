/**
 * Logging: text or JSON lines on standard output. A bounded queue keeps event loops from blocking,
 * and each kind of line is rate-limited. It is configured in code, not by a file.
 */
@NullMarked
package io.carillon.logging;

import org.jspecify.annotations.NullMarked;
