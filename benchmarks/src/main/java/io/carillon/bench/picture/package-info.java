/** Charts: they are laid out as shapes, and shapes are written as SVG or PNG. Knows no MQTT. */
@NullMarked
package io.carillon.bench.picture;

import org.jspecify.annotations.NullMarked;
