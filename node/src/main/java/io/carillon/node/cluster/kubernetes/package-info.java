/** Keeps the cluster in step with the replica count of its Kubernetes StatefulSet. */
@NullMarked
package io.carillon.node.cluster.kubernetes;

import org.jspecify.annotations.NullMarked;
