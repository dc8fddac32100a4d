package io.carillon.api.http;

import io.grpc.Status;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Counts the calls of each address in the present second. Any thread. */
final class RequestRate {
    /** Further addresses of the same second share one count. */
    private static final int ADDRESSES_MAX = 4_096;

    private final int perSecond;
    private final Map<Optional<InetAddress>, Integer> counts = new HashMap<>();
    private long second;

    RequestRate(int perSecond) {
        this.perSecond = perSecond;
    }

    synchronized void count(InetAddress address, long nowNanos) throws Problem {
        if (second != TimeUnit.NANOSECONDS.toSeconds(nowNanos)) {
            second = TimeUnit.NANOSECONDS.toSeconds(nowNanos);
            counts.clear();
        }
        Optional<InetAddress> key = Optional.of(address);
        boolean room = counts.size() < ADDRESSES_MAX || counts.containsKey(key);
        if (counts.merge(room ? key : Optional.empty(), 1, Integer::sum) > perSecond) {
            throw new Problem(
                    Status.Code.RESOURCE_EXHAUSTED,
                    "more than "
                            + perSecond
                            + " requests a second come from "
                            + address.getHostAddress()
                            + "; wait, or raise admin.http.requestRate");
        }
    }
}
