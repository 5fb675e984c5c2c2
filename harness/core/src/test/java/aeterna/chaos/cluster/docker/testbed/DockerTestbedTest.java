package aeterna.chaos.cluster.docker.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.k3s.K3s;
import aeterna.chaos.cluster.kind.Kind;
import aeterna.chaos.expect.Expectations;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fault.ControlPlaneOutage;
import aeterna.chaos.model.Expectation.Word;
import aeterna.chaos.model.testbed.Capability;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DockerTestbedTest {
    @ParameterizedTest
    @CsvSource({"k3s, false, NOT_APPLICABLE", "k3s, true, HELD", "kind, false, HELD", "kind, true, HELD"})
    void anApiOutageIsRefusedOnUpstreamsK3sAloneAndExpectedSo(String provider, boolean substitute, Word expected) {
        var distribution = provider.equals(K3s.NAME)
                ? new K3s()
                : new Kind(new FakePrograms(), shown -> Path.of("kind"), Path.of("state"));
        var testbed = new DockerTestbed(
                provider,
                "t",
                Optional.empty(),
                null,
                "",
                Optional.empty(),
                substitute,
                distribution,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                Optional.empty(),
                null,
                null);
        assertThat(testbed.capabilities()).contains(Capability.VOLUMES);
        var expectations = Expectations.read(Path.of("scenarios/expected.yaml"));

        assertThat(testbed.capabilities()
                        .containsAll(ControlPlaneOutage.ofTheApi().requires()))
                .isEqualTo(expected == Word.HELD);
        assertThat(List.of("ControlPlaneLossScenario.any", "EveryFault." + "control-plane-outage"))
                .extracting(name -> expectations
                        .of(name, "recommended", testbed.variant(), provider)
                        .word())
                .containsOnly(expected);
    }
}
