package io.carillon.stream.partition;

import io.carillon.loop.AnyThread;
import java.util.concurrent.CompletableFuture;

/** Sends requests to the leaders of partitions. */
@AnyThread
public interface PartitionTransport {

    /** Fails if the leader is unknown, unreachable or changes. */
    CompletableFuture<PartitionResponse> send(PartitionId partition, PartitionRequest request);
}
