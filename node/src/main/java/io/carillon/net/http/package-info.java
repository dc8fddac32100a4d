/** The node's unauthenticated HTTP endpoint for metrics and health. */
@NullMarked
package io.carillon.net.http;

import org.jspecify.annotations.NullMarked;
