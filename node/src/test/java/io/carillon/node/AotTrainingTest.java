package io.carillon.node;

import org.junit.jupiter.api.Test;

/**
 * The run that Java learns from. The build itself trains a cluster, and {@link DistributionIT}
 * tries what comes of it.
 */
final class AotTrainingTest {

    @Test
    void comesToItsEndAlone() throws Exception {
        AotTraining.trainAlone();
    }
}
