package io.carillon.cluster.link.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.grpc.Status;
import org.junit.jupiter.api.Test;

class GrpcWarmUpTest {
    @Test
    void theCallReachesTheServer() {
        assertEquals(Status.Code.UNIMPLEMENTED, GrpcWarmUp.run().getCode());
    }
}
