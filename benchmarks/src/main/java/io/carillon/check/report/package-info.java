/** The verdict as text, as JSON and as a picture. */
@NullMarked
package io.carillon.check.report;

import org.jspecify.annotations.NullMarked;
