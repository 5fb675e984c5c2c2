package aeterna.chaos.cluster.docker.node;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.CpuWaitListener;
import aeterna.chaos.model.RunEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class NodeCpuWaitsTest {
    @Test
    void aReportGetsNodeNamesAndTheClockOfTheRun() {
        var heard = new ArrayList<Object>();
        var line = JsonMapper.shared().readTree("""
            {"began_nanos": 5000, "ended_nanos": 6000, "stolen_nanos": 30, "saturated": true,
             "pods": {"uid-1": 400}, "daemons": {"abc": 200},
             "host": {"cpus": 2, "demand": 3.5, "idle": 0, "nodes": 1.25, "pods": 1}}
            """);

        NodeCpuWaits.tell(line, Map.of("node-1", "abc", "node-2", "def"), -4000, 0.5, new CpuWaitListener() {
            @Override
            public void measured(RunEvent.CpuWaited waited, Duration stolen, boolean saturated) {
                heard.addAll(List.of(waited, stolen, saturated));
            }

            @Override
            public void lost(String why) {
                heard.add(why);
            }
        });

        assertThat(heard)
                .containsExactly(
                        new RunEvent.CpuWaited(
                                1000,
                                2000,
                                Map.of("uid-1", Duration.ofNanos(400)),
                                Map.of("node-1", Duration.ofNanos(200)),
                                Optional.of(new RunEvent.HostLoad(
                                        2,
                                        3.5,
                                        Optional.of(0.0),
                                        Optional.of(1.75),
                                        Optional.of(new RunEvent.CpuUsers(1, 0.25, 0.5, 0.25))))),
                        Duration.ofNanos(30),
                        true);
    }
}
