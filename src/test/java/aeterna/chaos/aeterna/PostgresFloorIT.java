package aeterna.chaos.aeterna;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.Promises;
import aeterna.chaos.fault.KillPod;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Words;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.wiring.Session;
import aeterna.chaos.workload.AckedWrites;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * How far below the fastest of some failovers of PostgreSQL its floor lies, on a testbed that has nothing else to do. Only when asked
 * for: {@code -Dchaos.rounds=10}.
 */
@ChaosScenario(topology = "three-zones")
@EnabledIfSystemProperty(named = "chaos.rounds", matches = "[0-9]+")
class PostgresFloorIT {
    private static final Set<String> WORKLOADS =
            Set.of("Deployment", "StatefulSet", "Dragonfly", "HorizontalPodAutoscaler");

    private Session session;

    @BeforeEach
    void remember(Session given) {
        session = given;
    }

    @AfterEach
    void theStackAsItShouldBe() {
        session.redeploy(session.stack(AeternaStack.class));
    }

    @Test
    void noFailoverIsFasterThanItsFloor(AeternaStack stack, Runner runner) {
        stack.manifests().objects().stream()
                .filter(PostgresFloorIT::hasNoPartInIt)
                .forEach(object -> session.testbed().cluster().delete(object.document()));
        var postgres = stack.postgres();
        var fastest = new TreeSet<Duration>();
        for (var round = 0; round < Integer.getInteger("chaos.rounds"); round++) {
            var result = runner.run(Experiment.that("PostgreSQL alone is served again")
                    .steadyWhen(postgres.standbysStreaming(2))
                    .under(AckedWrites.through(postgres.direct()))
                    .inject(KillPod.of(postgres.primary()).abruptly())
                    .promise(
                            Promises.servedAgainWithin(Duration.ofSeconds(30)),
                            Promises.redundantAgainWithin(Duration.ofMinutes(3)))
                    .timeout(Duration.ofMinutes(3)));
            var floor = result.history()
                    .first(Entry.FloorComputed.class)
                    .orElseThrow()
                    .floor();
            result.findings().get(0).measured().ifPresent(measured -> {
                System.out.printf("served again after %s, floor %s%n", Words.of(measured), floor);
                assertThat(measured).isGreaterThan(floor.total());
                fastest.add(measured);
            });
        }
        assertThat(fastest).isNotEmpty();
        System.out.printf("the fastest of %d: %s%n", fastest.size(), Words.of(fastest.first()));
    }

    private static boolean hasNoPartInIt(Yaml object) {
        return WORKLOADS.contains(object.textAt("kind").orElse(""))
                && !object.textAt("metadata", "name").orElse("").matches(".*(postgres|s3|barman).*");
    }
}
