/**
 * Explains why a message does or does not reach a client, as far as this node decides it. {@link
 * io.carillon.admin.explain.Explainer} asks the trie, the session and the connection what they
 * would do. The node that received the request merges the results of all nodes.
 */
@NullMarked
package io.carillon.admin.explain;

import org.jspecify.annotations.NullMarked;
