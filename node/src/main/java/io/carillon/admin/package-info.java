/**
 * What the admin API needs of this broker. {@link io.carillon.admin.NodeControl} finds the node
 * that is asked; {@link io.carillon.admin.reply.Handlers} answers for this one, on virtual threads
 * that may wait for the loops of connections and shards.
 */
@NullMarked
package io.carillon.admin;

import org.jspecify.annotations.NullMarked;
