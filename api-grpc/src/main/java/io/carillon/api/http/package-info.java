/**
 * The admin API as JSON over HTTP, and the files of the console. {@link
 * io.carillon.api.http.HttpApi} has the path of a request.
 */
@NullMarked
package io.carillon.api.http;

import org.jspecify.annotations.NullMarked;
