package aeterna.chaos.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class PlannedScenariosTest {
    private static List<Duration> planned(String type, String... groups) {
        var request = LauncherDiscoveryRequestBuilder.request().selectors(DiscoverySelectors.selectClass(type));
        if (groups.length > 0) {
            request.filters(TagFilter.includeTags(groups));
        }
        return PlannedScenarios.planned(LauncherFactory.create().discover(request.build()));
    }

    @Test
    void everyCaseCounts() {
        assertThat(planned("aeterna.chaos.scenarios.DegradedNetworkScenario"))
                .isEqualTo(Collections.nCopies(5, Duration.ofSeconds(95)));
        assertThat(planned("aeterna.chaos.scenarios.PostgresStandbyLossScenario"))
                .containsExactly(Duration.ofSeconds(65), Duration.ofSeconds(65));
    }

    @Test
    void whatIsFilteredOutAndWhatIsNoScenarioDoesNot() {
        assertThat(planned("aeterna.chaos.scenarios.PostgresStandbyLossScenario", "smoke"))
                .containsExactly(Duration.ofSeconds(65));
        assertThat(planned(PlannedScenariosTest.class.getName())).isEmpty();
        assertThat(planned(EveryFault.class.getName())).isEmpty();
    }

    private static Optional<Set<String>> used(String... scenarios) {
        var request = LauncherDiscoveryRequestBuilder.request();
        for (var scenario : scenarios) {
            request.selectors(DiscoverySelectors.selectClass("aeterna.chaos." + scenario));
        }
        return UsedComponents.of(LauncherFactory.create().discover(request.build()))
                .ids();
    }

    @Test
    void aRunUsesWhatAnyOfItsScenariosDeclares() {
        assertThat(used(
                        "scenarios.CachePrimaryLossScenario",
                        "scenarios.OpalServerLossScenario",
                        "junit.PlannedScenariosTest"))
                .contains(Set.of("cache", "api", "qdrant", "opal", "postgres"));
    }

    @Test
    void oneExperimentThatDeclaresNothingGetsTheWholeStack() {
        assertThat(used("scenarios.CachePrimaryLossScenario", "scenarios.PostgresStandbyLossScenario"))
                .isEmpty();
        assertThat(used("junit.EveryFault")).isEmpty();
    }
}
