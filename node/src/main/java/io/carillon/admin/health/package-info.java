/** Warnings about failures, and the production checklist. */
@NullMarked
package io.carillon.admin.health;

import org.jspecify.annotations.NullMarked;
