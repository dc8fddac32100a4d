/** Cluster backups: snapshots at the leaders, and the file that they are streamed into. */
@NullMarked
package io.carillon.admin.backup;

import org.jspecify.annotations.NullMarked;
