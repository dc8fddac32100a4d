/**
 * Text that people and other programs write or read: {@link io.carillon.text.TextFile} reads all
 * text files of the broker and of carillonctl, {@link io.carillon.text.YamlText} writes YAML.
 */
@NullMarked
package io.carillon.text;

import org.jspecify.annotations.NullMarked;
