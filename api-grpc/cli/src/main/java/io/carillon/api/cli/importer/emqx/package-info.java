/** Reads what EMQX exports. Begin with {@link io.carillon.api.cli.importer.emqx.EmqxImport}. */
@NullMarked
package io.carillon.api.cli.importer.emqx;

import org.jspecify.annotations.NullMarked;
