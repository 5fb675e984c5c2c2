package aeterna.chaos.aeterna;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.stack.Selection;
import java.util.ArrayList;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LostInstancesTest {
    private final FakeCluster cluster = new FakeCluster();
    private final AtomicInteger writes = new AtomicInteger();
    private final LostInstances lostInstances = new LostInstances(
            cluster,
            new Selection(cluster, "aeterna", Map.of()),
            () -> Set.of("aeterna-postgres-1"),
            writes::incrementAndGet);

    LostInstancesTest() {
        cluster.pod("aeterna-postgres-1", "node-1", Map.of());
        cluster.pod("aeterna-postgres-3", "node-4", Map.of());
        cluster.change("aeterna-postgres-3", false, false, "3", 4);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "requested timeline 15 does not contain minimum recovery point 0/30000000 on timeline 14",
                "record with incorrect prev-link 0/8C9CE70 at 0/8E00028",
                "new timeline 7 forked off current database system timeline 6 before current recovery point 0/2F000028"
            })
    void oneThatIsAheadOfThePrimaryIsClonedAnew(String said) {
        var applied = new ArrayList<String>();
        cluster.applied = applied::add;
        cluster.logs.put(
                "aeterna-postgres-3", "{\"message\":\"entering standby mode\"}\n{\"message\":\"" + said + "\"}");

        assertThat(lostInstances.repair())
                .hasValue("aeterna-postgres-3 diverged from the primary in an earlier failover and is being recreated");
        assertThat(applied)
                .singleElement()
                .asString()
                .contains("name: aeterna-postgres-3")
                .contains("alpha.cnpg.io/unrecoverable: \"true\"");
    }

    private static final String AHEAD =
            "new timeline 23 forked off current database system timeline 22 before current recovery point 0/6B000000";

    /** It answers its probe, and those who read from it: that it follows nobody is seen at the primary alone. */
    @Test
    void oneThatIsReadyMayBeAheadAsWell() {
        cluster.change("aeterna-postgres-3", true, false, "3", 0);
        cluster.logs.put("aeterna-postgres-3", "started streaming WAL from primary\n" + AHEAD);

        assertThat(lostInstances.repair()).isPresent();
    }

    @Test
    void staleDataInARecycledSegmentIsNoDivergence() {
        cluster.logs.put("aeterna-postgres-3", "record with incorrect prev-link 680D873/280F14FF at 0/708BF38");

        assertThat(lostInstances.repair()).isEmpty();
    }

    @Test
    void oneThatHasFollowedSinceIsFine() {
        cluster.change("aeterna-postgres-3", true, false, "3", 0);
        cluster.logs.put("aeterna-postgres-3", AHEAD + "\nstarted streaming WAL from primary");

        assertThat(lostInstances.repair()).isEmpty();
        assertThat(cluster.acts).isEmpty();
    }

    /** By what PostgreSQL says of one that it rewound to a place that no record has reached yet. */
    @Test
    void oneThatWaitsForTheNextRecordGetsIt() {
        cluster.logs.put("aeterna-postgres-3", "Consistent recovery state has not been yet reached.");
        cluster.logs.put("aeterna-postgres-1", "does not contain minimum recovery point: long ago");

        assertThat(lostInstances.repair()).isEmpty();
        assertThat(writes).hasValue(1);
        assertThat(cluster.acts).isEmpty();
    }
}
