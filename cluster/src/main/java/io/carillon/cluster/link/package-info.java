/**
 * Carries messages between nodes: one ordered stream to each peer, with responses on its way back.
 * Reliable messages are kept until the peer acknowledges them. Begin with {@link
 * io.carillon.cluster.link.PeerLinks}. Each lane runs on one loop over {@link
 * io.carillon.cluster.link.frame.PeerConnection}, so a test can replace the loop and the network.
 */
@NullMarked
package io.carillon.cluster.link;

import org.jspecify.annotations.NullMarked;
