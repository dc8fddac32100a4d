/** {@code carillon-check --endurance}: looks for resources that grow while live data does not. */
@NullMarked
package io.carillon.check.endurance;

import org.jspecify.annotations.NullMarked;
