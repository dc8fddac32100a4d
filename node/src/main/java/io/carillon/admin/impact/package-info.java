/** Dry runs: what a change to users, groups or rules would affect. */
@NullMarked
package io.carillon.admin.impact;

import org.jspecify.annotations.NullMarked;
