package aeterna.chaos.custom.plan;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.results.Substitutes;
import aeterna.chaos.model.testbed.Image;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CustomPlanTest {
    private final List<String> replaced = CustomPlan.replaced(Map.of(
            "postgres:18", new Image("postgres", Image.Flavour.OFFLINE, "aeterna-chaos/postgres:1"),
            "aeterna-chaos/busybox", new Image("busybox", Image.Flavour.OFFLINE, "aeterna-chaos/busybox:1"),
            "nginx:1.29.4", new Image("nginx", Image.Flavour.REAL, "nginx:1.29.4")));

    @Test
    void onlyImagesThatALocalBuildReplacedAreNamed() {
        assertThat(replaced).containsExactly("image postgres:18 (replaced by the local build postgres)");
    }

    @Test
    void aBaselineWithoutThemStaysComparable() {
        assertThat(new Substitutes(replaced, Set.of()).lackedBy(new Substitutes(List.of(), Set.of())))
                .isEmpty();
    }
}
