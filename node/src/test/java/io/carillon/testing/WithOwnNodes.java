package io.carillon.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Set;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.ResourceLocksProvider;

/**
 * The tests of a class start nodes or clusters of their own, and mostly wait for them: the class
 * runs beside all others, its tests one after the other. {@link org.junit.jupiter.api.Order} lets
 * those begin first that take longest.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock(providers = WithOwnNodes.LockOfClass.class)
public @interface WithOwnNodes {
    /** The lock of classes that nearly saturate two cores, and would starve each other. */
    String HEAVY = "heavy";

    /** Their order: they run beside the light classes, and not alone at the end. */
    int HEAVY_ORDER = 6;

    /** A lock that nobody else wants: where there is one, JUnit runs what is below in order. */
    final class LockOfClass implements ResourceLocksProvider {
        @Override
        public Set<Lock> provideForClass(Class<?> testClass) {
            return Set.of(new Lock(testClass.getName()));
        }
    }
}
