package aeterna.chaos.probe;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.client.Reply;
import aeterna.chaos.format.JsonText;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class WriteGuardTest {
    private static void answerRisk(ProbeRig rig, Reply risk) {
        var real = rig.cluster.http;
        rig.cluster.http = request -> request.contains("/risk/")
                ? JsonText.write(new ProbeAnswer("", 0, risk, List.of(), true, List.of()))
                : real.apply(request);
    }

    @Test
    void aRiskIsRefusedBeforeTheFirstWrite() throws IOException {
        try (var rig = new ProbeRig();
                var probes = rig.opened()) {
            answerRisk(rig, Reply.fail("a publication"));
            assertThat(probes.endpoint("orders").prove("key-1", "key-2").error())
                    .isEqualTo("a publication");
            assertThat(probes.refusal().orElseThrow().remedy()).contains("riskReplication: true");
            assertThat(rig.stored).isEmpty();
        }
    }

    @Test
    void aServerThatCannotBeCheckedGetsNoWriteUntilItCan() throws IOException {
        try (var rig = new ProbeRig();
                var probes = rig.opened()) {
            answerRisk(rig, Reply.unknown("starting up"));
            assertThat(probes.endpoint("orders").prove("key-1", "key-2").error())
                    .isEqualTo("starting up");
            assertThat(probes.refusal()).isEmpty();
            assertThat(rig.stored).isEmpty();

            answerRisk(rig, Reply.ok("", 0));
            assertThat(probes.endpoint("orders").prove("key-1", "key-2").error())
                    .isEmpty();
            assertThat(rig.stored).containsExactly("key-1");
        }
    }
}
