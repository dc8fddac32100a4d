/** Writes other brokers' access rules as a first-match ACL. */
@NullMarked
package io.carillon.api.cli.importer.acl;

import org.jspecify.annotations.NullMarked;
