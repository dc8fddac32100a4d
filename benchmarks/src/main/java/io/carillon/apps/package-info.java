/** The application suite's command: brokers as columns, scenarios as rows. */
@NullMarked
package io.carillon.apps;

import org.jspecify.annotations.NullMarked;
