package aeterna.chaos.cluster.docker.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import aeterna.chaos.fakes.RecordedProgress;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.testbed.Image;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class KernelLimitsTest {
    private static final String MISSING = "{\"state\": \"missing\", \"why\": \"not permitted\"}";

    private final RecordedProgress progress = new RecordedProgress();

    /** The progress that the user had seen when each change was made. */
    private final List<List<String>> beforeChanges = new ArrayList<>();

    private List<String> lowLimits = List.of();

    private void require(Image.Flavour node, String bridgeFilter) {
        new KernelLimits(arguments -> {
                    var command = arguments.toList();
                    if (!command.contains("--dry-run")) {
                        beforeChanges.add(List.copyOf(progress.lines()));
                    }
                    return (command.contains("limits") ? lowLimits : List.of(bridgeFilter))
                            .stream().map(JsonMapper.shared()::readTree).toList();
                })
                .require(new Image("node", node, "node:1"), progress);
    }

    @Test
    void aKernelThatSuitsTheNodesIsLeftAlone() {
        require(Image.Flavour.OFFLINE, "{\"state\": \"present\"}");

        assertThat(progress.lines()).isEmpty();
        assertThat(beforeChanges).isEmpty();
    }

    @Test
    void eachChangeIsAnnouncedBeforeItIsMade() {
        lowLimits = List.of("{\"setting\": \"fs.file-max\", \"present\": 1, \"least\": 2, \"raised\": true}");

        require(Image.Flavour.REAL, MISSING);

        assertThat(beforeChanges)
                .satisfiesExactly(
                        seen -> assertThat(seen).anyMatch(line -> line.endsWith("fs.file-max is 1, nodes need 2")),
                        seen -> assertThat(seen)
                                .anyMatch(line -> line.contains("loading the kernel module br_netfilter")));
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
        assertThatNoException().isThrownBy(() -> require(Image.Flavour.REAL, MISSING));
    }
}
