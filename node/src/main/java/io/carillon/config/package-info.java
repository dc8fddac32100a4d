/**
 * The configuration, read once at start and validated as a whole. Each key is declared once, in a
 * {@code schema.KeyGroup}; parsing, validation, the messages, the printed configuration and the
 * reference file {@code conf/carillon.yaml} follow from that.
 *
 * <p>A setting is text with an origin until {@link io.carillon.config.schema.Values} reads it by
 * its key: sources ({@code YamlSource}, {@code EnvironmentSource}, {@code SetSource}) make
 * settings, {@code ConfigReader} lays them over each other and builds {@link
 * io.carillon.config.CarillonConfig}.
 */
@NullMarked
package io.carillon.config;

import org.jspecify.annotations.NullMarked;
