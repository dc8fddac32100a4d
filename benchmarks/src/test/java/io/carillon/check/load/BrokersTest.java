package io.carillon.check.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BrokersTest {
    @Test
    void aRetryAvoidsTheFailedBrokerIfThereIsAnother() {
        InetSocketAddress address = new InetSocketAddress("127.0.0.1", 1);
        RandomGenerator random = new SplittableRandom(1);
        Brokers three = new Brokers(List.of(address, address, address));
        assertEquals(
                Set.of(0, 2),
                Stream.generate(() -> three.pickOther(1, random))
                        .limit(50)
                        .collect(Collectors.toSet()));
        assertEquals(0, new Brokers(List.of(address)).pickOther(0, random));
    }
}
