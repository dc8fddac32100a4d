package io.carillon.testing.cluster;

import io.carillon.testing.WithOwnNodes;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * The tests of a class use {@link RunningCluster#three}, and mostly wait for it: one such class at
 * a time, beside those {@link WithOwnNodes} and those without.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("clusters")
@Order(-1) // together they take longest
@Tag("cluster")
public @interface WithClusters {}
