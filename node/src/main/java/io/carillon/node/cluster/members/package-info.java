/** The other nodes as this one knows them, and the time and bans that all share. */
@NullMarked
package io.carillon.node.cluster.members;

import org.jspecify.annotations.NullMarked;
