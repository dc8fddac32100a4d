/** The admin API for the definitions of sinks and bridges. */
@NullMarked
package io.carillon.admin.connector;

import org.jspecify.annotations.NullMarked;
