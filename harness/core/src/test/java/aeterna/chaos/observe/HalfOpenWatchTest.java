package aeterna.chaos.observe;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.PodSocket;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Diagnostic;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HalfOpenWatchTest {
    private static PodStatus pod(String name, String address) {
        return new PodStatus("shop", name, "node-1", "Running", true, false, name, 0, address, Map.of(), "", "");
    }

    @Test
    void countsTheConnectionsThatALostPodNoLongerKnows() {
        var sockets = List.of(
                new PodSocket("web", "10.42.2.2:1", "10.42.1.2:5432", false, 0),
                new PodSocket("web", "10.42.2.2:2", "10.42.1.2:5432", false, 0),
                new PodSocket("web", "10.42.2.2:3", "10.42.1.2:5432", false, 0),
                new PodSocket("db", "10.42.1.2:5432", "10.42.2.2:3", true, 0),
                new PodSocket("web", "10.42.2.2:4", "192.0.2.1:443", false, 0));

        assertThat(HalfOpenWatch.halfOpen(7, pod("web", "10.42.2.2"), Set.of(pod("db", "10.42.1.2")), sockets))
                .containsExactly(new Diagnostic.HalfOpenConnections(7, "shop/web", "shop/db", "10.42.1.2:5432", 2, 1));
    }
}
