/**
 * Reads the files of Mosquitto 1.6 and 2. Begin with {@link
 * io.carillon.api.cli.importer.mosquitto.MosquittoImport}.
 */
@NullMarked
package io.carillon.api.cli.importer.mosquitto;

import org.jspecify.annotations.NullMarked;
