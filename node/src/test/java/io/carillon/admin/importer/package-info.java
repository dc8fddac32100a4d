/** Imports into real nodes. */
@NullMarked
package io.carillon.admin.importer;

import org.jspecify.annotations.NullMarked;
