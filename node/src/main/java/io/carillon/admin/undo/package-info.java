/** The journal of operators' changes, undo, and owner labels. */
@NullMarked
package io.carillon.admin.undo;

import org.jspecify.annotations.NullMarked;
