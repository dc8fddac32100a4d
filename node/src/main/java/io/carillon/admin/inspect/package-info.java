/** Listeners, certificates and the audit log in the admin API. */
@NullMarked
package io.carillon.admin.inspect;

import org.jspecify.annotations.NullMarked;
