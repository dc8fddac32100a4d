package io.carillon.api.http;

import io.grpc.Status;
import java.util.concurrent.Semaphore;

/** One request's share of the node's memory for bodies. */
final class BodyReservation implements Exchange.Memory, AutoCloseable {
    private final Semaphore budget;
    private int reserved;

    BodyReservation(Semaphore budget) {
        this.budget = budget;
    }

    @Override
    public void require(int bytes) throws HttpProblem {
        if (bytes <= reserved) {
            return;
        }
        if (!budget.tryAcquire(bytes - reserved)) {
            throw new HttpProblem(
                    Status.Code.UNAVAILABLE,
                    "too many large requests are in flight on this node; try again");
        }
        reserved = bytes;
    }

    @Override
    public void close() {
        budget.release(reserved);
    }
}
