package aeterna.chaos.stack;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.StackImages;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class RenamedChecksTest {
    /** Every check that a released profile could declare as failing. */
    private static final List<String> RELEASED = List.of(
            "postgres: the operator has all instances",
            "postgres: replication is synchronous",
            "postgres: 2 standbys stream",
            "qdrant: all voters agree on a leader",
            "qdrant: every replica is active",
            "cache: 1 replica has caught up",
            "opal: what server 0 publishes reaches the clients of server 1",
            "opal: what server 1 publishes reaches the clients of server 0",
            "api: as many replicas as the autoscaler wants",
            "api: only the gateway is let in",
            "backup: WAL is archived",
            "backup: a full backup is there",
            "monitoring: every target is up",
            "monitoring: every rule can fire",
            "monitoring: alerts are taken",
            "monitoring: nothing is alarming");

    @Test
    void aReleasedNameStillTurnsItsCheckOff() {
        assertThat(checksWithout(List.of("another check"))).hasSize(RELEASED.size() + 1);
        assertThat(checksWithout(RELEASED)).containsExactly("everything is ready");
    }

    @Test
    void aCurrentNameTurnsItsCheckOff() {
        assertThat(checksWithout(checksWithout(List.of("another check")))).containsExactly("everything is ready");
    }

    private static List<String> checksWithout(List<String> names) {
        var expected = names.stream()
                .map(name -> "  \"" + name + "\": {any: known}\n")
                .collect(Collectors.joining("", "unsteady:\n", ""));
        var base = Profile.read(Path.of("stack"), "recommended");
        var profile = new Profile(
                "old",
                base.values(),
                List.of(),
                List.of(),
                ExpectedFlaws.read(Yaml.parse("old.yaml", expected)),
                Map.of(),
                List.of(),
                Map.of());
        var testbed = new FakeCluster().on(new FakeMachines("node-1"));
        var stack = new AeternaStack(new StackSettings(
                testbed, Path.of("stack"), profile, StackImages.of(), StackImages.OPERATORS, new FakeTime()));
        return stack.steady().stream().map(Object::toString).toList();
    }
}
