package aeterna.chaos.fault;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.INTERFACES;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.mutation.FaultTimeline;
import aeterna.chaos.run.Experiment;
import org.junit.jupiter.api.Test;

/** Only the fault package and the scenarios name the classes of faults. */
class FaultDependenciesTest {
    /** What lists, tries or measures faults takes them from the catalogue. The simulated ones break nothing real. */
    @Test
    void aNewFaultTakesItsFileAndOneLineThere() {
        var harness = FaultClasses.andTheirUsers();
        assertThat(harness.contain(Experiment.class)).isTrue();
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        "aeterna.chaos.fault", "aeterna.chaos.fault.catalog", "aeterna.chaos.scenarios")
                .should()
                .dependOnClassesThat(assignableTo(Fault.class)
                        .and(not(INTERFACES))
                        .and(not(assignableTo(FaultTimeline.class)))
                        .and(not(resideInAPackage("aeterna.chaos.simulation"))))
                .check(harness);
    }
}
