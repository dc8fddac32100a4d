/** The cluster's one list of problems, merged from what each node observes. */
@NullMarked
package io.carillon.api.problem;

import org.jspecify.annotations.NullMarked;
