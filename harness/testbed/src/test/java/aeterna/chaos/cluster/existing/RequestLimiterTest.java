package aeterna.chaos.cluster.existing;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.Access;
import aeterna.chaos.cluster.Cluster;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** However many threads ask a cluster of others, it gets five requests at once. */
class RequestLimiterTest {
    private static final int CALLS = 50;

    /** Each answer waits until five have been asked for. */
    private final CyclicBarrier five = new CyclicBarrier(5);

    private final AtomicInteger now = new AtomicInteger();
    private final AtomicInteger most = new AtomicInteger();

    private <T> T port(Class<T> type) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    most.accumulateAndGet(now.incrementAndGet(), Math::max);
                    five.await();
                    now.decrementAndGet();
                    return List.of();
                }));
    }

    @Test
    void othersWaitForTheirTurn() throws Exception {
        var api = new ExistingClusterApi("staging", Path.of("none"), port(Cluster.class), port(Access.class));
        var threads = Executors.newFixedThreadPool(CALLS);
        try {
            var calls = IntStream.range(0, CALLS)
                    .<Callable<List<?>>>mapToObj(number -> number % 2 == 0
                            ? () -> api.cluster().pods("shop", Map.of())
                            : () -> api.access().runs("shop"))
                    .toList();
            for (var call : threads.invokeAll(calls)) {
                assertThat(call.get()).isEmpty();
            }
        } finally {
            threads.shutdownNow();
        }
        assertThat(most.get()).isEqualTo(5);
    }
}
