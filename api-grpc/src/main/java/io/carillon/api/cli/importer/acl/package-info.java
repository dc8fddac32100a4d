/**
 * Turns access rules of which the first that matches decides into Carillon's, of which a denial
 * wins.
 */
@NullMarked
package io.carillon.api.cli.importer.acl;

import org.jspecify.annotations.NullMarked;
