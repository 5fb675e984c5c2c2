package aeterna.chaos.aeterna.observe;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.BlastRadius;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class DuringZoneFaultsTest {
    @Test
    void anObserverStartsOnlyOnceAndOnlyForAFaultOfAZone() {
        var running = new AtomicInteger();
        var observer = new DuringZoneFaults(recorder -> {
            running.incrementAndGet();
            return running::decrementAndGet;
        });
        try (var watch = observer.watch(entry -> {})) {
            watch.beforeFault(BlastRadius.of(List.of(), List.of("node-1"), List.of()));
            assertThat(running).hasValue(0);

            var zone = BlastRadius.of(List.of(), List.of("node-1"), List.of("zone-a"));
            watch.beforeFault(zone);
            watch.beforeFault(zone);
            assertThat(running).hasValue(1);
        }
        assertThat(running).hasValue(0);
    }
}
