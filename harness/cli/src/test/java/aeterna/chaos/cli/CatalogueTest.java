package aeterna.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.aeterna.plan.HaRequirements;
import aeterna.chaos.expect.Expectations;
import aeterna.chaos.junit.Catalogue;
import aeterna.chaos.junit.EveryFault;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.DurationText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The catalogue, held against what the page says and against what is expected of it. */
class CatalogueTest {
    private final Catalogue catalogue = Catalogue.onClassPath();
    private final RequirementsPage page = RequirementsPage.read();

    private Set<String> tested() {
        var tested = new TreeSet<String>();
        catalogue.classes().forEach(scenario -> tested.addAll(Catalogue.sources(scenario)));
        return tested;
    }

    @Test
    void everyScenarioSaysWhatOfThePageItTests() {
        assertThat(catalogue.classes())
                .hasSizeGreaterThan(20)
                .allSatisfy(scenario -> assertThat(Catalogue.sources(scenario))
                        .as(scenario.getSimpleName())
                        .isNotEmpty());
    }

    @Test
    void theManualHasTheRequirementsThatReportsQuote() {
        assertThat(HaRequirements.load().all())
                .containsExactlyElementsOf(page.lines().values());
    }

    @Test
    void everyNumberThatAScenarioNamesIsOnThePage() {
        assertThat(page.lines().keySet()).containsAll(tested());
    }

    @Test
    void everythingOnThePageIsTestedOrSaysWhyNot() {
        var neither = new TreeSet<>(page.lines().keySet());
        neither.removeAll(tested());
        neither.removeAll(page.untested().keySet());
        assertThat(neither).isEmpty();
    }

    @Test
    void reasonsAreGivenForWhatIsThereAndNotTestedAlone() {
        assertThat(page.lines().keySet()).containsAll(page.untested().keySet());
        page.untested().forEach((number, why) -> {
            assertThat(why).as(number).isNotBlank();
            assertThat(tested().contains(number) && !why.startsWith("tested as"))
                    .as(number + " is tested, and has a reason why it is not")
                    .isFalse();
        });
    }

    @Test
    void expectationsAreOfScenariosThatThereAre() {
        var known = new TreeSet<String>();
        Stream.concat(
                        catalogue.chosen(List.of()).stream(),
                        catalogue.chosen(List.of("TwoZoneOutage", "known-issues", "duplicates")).stream())
                .forEach(one -> {
                    var name = one.toString();
                    known.addAll(List.of(name, name.replaceFirst("\\[.*", ""), name.replaceFirst("\\..*", "")));
                });
        var faults = EveryFault.class.getSimpleName();
        assertThat(Expectations.read(Path.of("scenarios/expected.yaml")).scenarios())
                .filteredOn(name -> !name.startsWith(faults))
                .isSubsetOf(known);
    }

    @Test
    void aNightTakesAboutTwoHours() {
        assertThat(catalogue.chosen(List.of()).stream()
                        .map(one -> DurationText.parse(one.usually()))
                        .reduce(Duration.ZERO, Duration::plus))
                .isBetween(Duration.ofHours(1), Duration.ofMinutes(130));
    }

    @Test
    void oneCaseCanBeChosen() {
        assertThat(catalogue.chosen(List.of("ZoneOutage.freezes[zone-b]")))
                .extracting(Object::toString)
                .containsExactly("ZoneOutageScenario.freezes[zone-b]");
        assertThat(catalogue.chosen(List.of("ZoneOutage.freezes"))).hasSize(3);
        assertThat(catalogue.chosen(List.of("ZoneOutage", "ZoneOutageScenario")))
                .hasSize(10);
    }

    @Test
    void aGroupCanBeChosen() {
        assertThat(catalogue.chosen(List.of("smoke"))).hasSizeBetween(4, 10);
    }

    @Test
    void theGateCoversTheMissionAndAcceptsNoBrokenPromise() {
        var expectations = Expectations.read(Path.of("scenarios/expected.yaml"));
        // It needs a release. ReleasePlanTest checks its expectation.
        var upgrade = "HelmUpgradeScenario.isServedThroughout";
        assertThat(catalogue.chosen(List.of("gate")))
                .extracting(Object::toString)
                .contains(upgrade)
                .filteredOn(name -> !name.equals(upgrade))
                .containsExactlyInAnyOrder(
                        "AeternaPodLossScenario.theOthersServeOnWhenAPodDies",
                        "PostgresPrimaryLossScenario.aStandbyTakesOverFromADyingPrimary",
                        "PostgresPrimaryNodeLossScenario.aStandbyTakesOverWhenTheNodeLosesItsPower",
                        "QdrantPeerLossScenario.anotherPeerLeadsWhenTheLeaderDies",
                        "QdrantQuorumLossScenario.onePeerAloneAcknowledgesNothingItCannotKeep",
                        "NodeDrainScenario.thePrimarysNodeIsDrained",
                        "ZoneOutageScenario.thePrimarysZoneLosesPower",
                        "PowerCutScenario.everyCommitSurvivesWhenAllInstancesLosePower")
                .allSatisfy(name -> assertThat(expectations.of(name, "recommended", "k3s-offline", "k3s"))
                        .isEqualTo(Expectation.held()));
    }

    @Test
    void groupsOnRequestRunOnlyWhenTheyAreNamed() {
        for (var group : Catalogue.ON_REQUEST) {
            var experiments = catalogue.chosen(List.of(group));
            assertThat(catalogue.chosen(List.of())).doesNotContainAnyElementsOf(experiments);
            assertThat(catalogue.chosen(List.of(), group)).isEqualTo(experiments);
            assertThat(catalogue.chosen(
                            experiments.stream().map(Object::toString).toList()))
                    .isEqualTo(experiments);
        }
        assertThat(Path.of("src/test/pom.xml"))
                .content()
                .contains("<scenarios.onRequest>" + String.join(",", Catalogue.ON_REQUEST) + "<");
    }

    @Test
    void whatThereIsNotIsRefusedWithWhatMayBeMeant() {
        assertThatThrownBy(() -> catalogue.chosen(List.of("ZoneOutage.freezes[zone-d]")))
                .isInstanceOfSatisfying(
                        Problem.class,
                        problem -> assertThat(problem.remedy()).contains("ZoneOutageScenario.freezes[zone-"));
    }
}
