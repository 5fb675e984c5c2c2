package aeterna.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Trial;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ReproductionTest {
    private static String again(String scenario, String profile, String topology) {
        return Reproduction.command(new Setting(
                "run",
                scenario,
                Trial.ONLY,
                42,
                "k3s",
                topology,
                profile,
                new TreeMap<>(),
                Expectation.held(),
                List.of()));
    }

    @Test
    void theCommandNamesTheProfileAndTopologyOfABuiltInStack() {
        assertThat(again("ZoneOutageScenario.freezes[zone-b]", "recommended", "three-zones"))
                .isEqualTo(
                        "./chaos run 'ZoneOutageScenario.freezes[zone-b]' --seed 42 --profile recommended --topology three-zones");
        System.setProperty("chaos.command", "/opt/chaos/bin/chaos");
        try {
            assertThat(again("EveryFault.kill-pod", "recommended", "three-zones"))
                    .isEqualTo(
                            "/opt/chaos/bin/chaos run --faults kill-pod --seed 42 --profile recommended --topology three-zones");
        } finally {
            System.clearProperty("chaos.command");
        }
        assertThat(again("EveryFault.kill-pod", "as-documented", "two-zones"))
                .isEqualTo("./chaos run --faults kill-pod --seed 42 --profile as-documented --topology two-zones");
    }

    @Test
    void theCommandHasTheTestbedAndThePathsAsTheyWereTyped() {
        var conditions = new ExperimentConditions("tuned", Duration.ZERO, Duration.ZERO, List.of(), "s.yaml", "");
        var setting = new Setting(
                "run",
                "shop.kill-pod",
                Trial.ONLY,
                42,
                "k3s",
                "../site/my zones.yaml",
                "shop",
                new TreeMap<>(),
                Expectation.held(),
                List.of(),
                "",
                conditions,
                List.of("--stack=s.yaml", "--topology=./my zones.yaml", "--name=second", "--timers=tuned"),
                "");
        assertThat(Reproduction.command(setting))
                .isEqualTo(
                        "./chaos run --name second kill-pod --stack s.yaml --seed 42 --topology './my zones.yaml' --timers tuned");
    }
}
