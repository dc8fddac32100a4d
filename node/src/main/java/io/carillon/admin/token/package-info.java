/** API tokens in the metadata store. */
@NullMarked
package io.carillon.admin.token;

import org.jspecify.annotations.NullMarked;
