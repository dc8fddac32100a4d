/** The admin API for users, groups and ACL rules. Calls run on virtual threads and block. */
@NullMarked
package io.carillon.admin.user;

import org.jspecify.annotations.NullMarked;
