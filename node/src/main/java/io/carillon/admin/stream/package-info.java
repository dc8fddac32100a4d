/** Lists, queries and erases streams. {@code admin.connector} edits their definitions. */
@NullMarked
package io.carillon.admin.stream;

import org.jspecify.annotations.NullMarked;
