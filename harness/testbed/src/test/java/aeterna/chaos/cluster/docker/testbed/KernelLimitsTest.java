package aeterna.chaos.cluster.docker.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import aeterna.chaos.fakes.RecordedProgress;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.testbed.Image;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class KernelLimitsTest {
    private static final String MISSING = "{\"state\": \"missing\", \"why\": \"not permitted\"}";

    private final RecordedProgress progress = new RecordedProgress();

    private void require(Image.Flavour node, String bridgeFilter) {
        new KernelLimits(command -> command.toList().equals(List.of("bridgefilter"))
                        ? List.of(JsonMapper.shared().readTree(bridgeFilter))
                        : List.of())
                .require(new Image("node", node, "node:1"), progress);
    }

    @Test
    void onlyAChangeOfTheKernelIsAnnounced() {
        require(Image.Flavour.OFFLINE, "{\"state\": \"present\"}");
        assertThat(progress.lines()).isEmpty();

        require(Image.Flavour.OFFLINE, "{\"state\": \"loaded\"}");
        assertThat(progress.lines()).contains("begin loaded the kernel module br_netfilter");
    }

    @Test
    void ourNodesAreNotStartedWithoutTheBridgeFilter() {
        var problem = catchThrowableOfType(Problem.class, () -> require(Image.Flavour.OFFLINE, MISSING));

        assertThat(problem)
                .hasMessageContaining("lacks the kernel module br_netfilter")
                .hasMessageEndingWith("not permitted");
        assertThat(problem.remedy()).endsWith("sudo modprobe br_netfilter");
    }

    @Test
    void upstreamsNodesAre() {
        require(Image.Flavour.REAL, MISSING);
        assertThat(progress.lines()).isEmpty();
    }
}
