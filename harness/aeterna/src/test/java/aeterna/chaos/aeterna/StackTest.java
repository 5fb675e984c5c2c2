package aeterna.chaos.aeterna;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.aeterna.deploy.StackSources;
import aeterna.chaos.cluster.ManifestTemplates;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.ClusterEvent;
import aeterna.chaos.cluster.state.Rollout;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.ForeignTestbed;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.StackDefinition;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StackTest {
    private static final Path FOLDER = Path.of("stack");
    private static final Progress SILENT = (what, expected) -> new Progress.Step() {
        @Override
        public void at(long done, long total, String detail) {}

        @Override
        public void close() {}

        @Override
        public void failed(String why) {}
    };

    private final FakeCluster cluster = new FakeCluster();
    private final AeternaStack stack = stack("recommended");

    private AeternaStack stack(String profile) {
        return stack(cluster.on(new FakeMachines("node-1")), profile);
    }

    private static AeternaStack stack(Testbed testbed, String profile) {
        return new AeternaStack(new StackSources(FOLDER, StackImages.OPERATORS)
                .settings(testbed, Profile.read(FOLDER, profile), StackImages.of(), new FakeTime()));
    }

    StackTest() {
        stack.components().stream()
                .flatMap(component -> component.controllers().stream())
                .forEach(workload -> cluster.rollouts.add(rollout(workload, 3, 3, true)));
    }

    /** How many files the stack's folder and those of its components hold. */
    private int manifests() {
        return Stream.concat(Stream.of(FOLDER), stack.components().stream().map(part -> FOLDER.resolve(part.id())))
                .mapToInt(part -> new ManifestTemplates(part).texts().size())
                .sum();
    }

    private static Rollout rollout(String name, int wanted, int ready, boolean observed) {
        return new Rollout("Deployment", name, wanted, wanted, wanted, ready, observed);
    }

    @Test
    void isNotReadyWhileAPartIsMissing() {
        cluster.rollouts.removeIf(rollout -> rollout.name().equals("aeterna-gateway"));

        assertThat(stack.everythingReady().look().seen()).isEqualTo("aeterna-gateway is not deployed");
    }

    @Test
    void isNotReadyWhileAPodComesOrGoes() {
        cluster.pod("aeterna-1", "node-1", Map.of());
        cluster.change("aeterna-1", true, true, "x", 0);
        assertThat(stack.everythingReady().look().seen()).isEqualTo("aeterna-1 is terminating");

        cluster.change("aeterna-1", false, false, "x", 0);
        assertThat(stack.everythingReady().look().seen()).isEqualTo("aeterna-1 is not ready (CrashLoopBackOff)");
    }

    @Test
    void isNotReadyWhileASpecificationIsUnread() {
        cluster.rollouts.removeIf(rollout -> rollout.name().equals("aeterna"));
        cluster.rollouts.add(rollout("aeterna", 3, 3, false));

        assertThat(stack.everythingReady().look().seen()).contains("latest spec not yet observed");
    }

    @Test
    void isNotReadyWhenNobodyIsLetIn() {
        var look = stack.everythingReady().look();

        assertThat(look.steady()).isFalse();
        assertThat(look.seen()).startsWith("endpoint postgres accepts no connection");
    }

    @Test
    void aStackThatNeverBecomesSteadySaysWhatAPersonWouldLookUp() {
        cluster.pod("aeterna-1", "node-1", Map.of());
        cluster.change("aeterna-1", false, false, "x", 3);
        cluster.logs.put("aeterna-1", "PG_HOST is not set");
        cluster.events.add(new ClusterEvent(
                Instant.EPOCH, "Warning", "BackOff", "Pod/aeterna-1", "restarting failed container", 4));

        cluster.rollouts.removeIf(rollout -> rollout.name().equals("aeterna-qdrant"));
        cluster.rollouts.add(rollout("aeterna-qdrant", 3, 2, true));

        assertThatThrownBy(() -> stack.deploy(SILENT, Duration.ofMillis(700)))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("'qdrant: rolled out' has been failing since")
                .hasMessageContaining("aeterna-qdrant: 2 of 3 ready")
                .hasMessageContaining("aeterna-1 is not ready (CrashLoopBackOff)")
                .hasMessageContaining("PG_HOST is not set")
                .hasMessageContaining("BackOff Pod/aeterna-1: restarting failed container (4 times)");
        assertThat(cluster.acts.get(0)).isEqualTo("apply apiVersion: v1");
        assertThat(cluster.acts).hasSize(manifests() + StackImages.OPERATORS.size());
    }

    @Test
    void aComponentIsNotSteadyWhileItsOwnPodsComeOrGo() {
        var pod = cluster.pod("aeterna-qdrant-2", "node-1", Map.of());
        cluster.owned(pod.name(), "StatefulSet/aeterna-qdrant");
        cluster.change(pod.name(), true, true, "x", 0);
        cluster.owned(cluster.pod("aeterna-5d8f-x", "", Map.of()).name(), "ReplicaSet/aeterna-5d8f");
        cluster.change("aeterna-5d8f-x", false, false, "y", 0);

        assertThat(stack.steady(stack.qdrant()).look().seen()).isEqualTo("aeterna-qdrant-2 is terminating");
        assertThat(stack.steady(stack.api()).look().seen())
                .isEqualTo("aeterna-5d8f-x is not scheduled (CrashLoopBackOff)");
        assertThat(stack.steady(stack.pooler()).look().seen()).startsWith("endpoint pooler accepts no connection");
    }

    @Test
    void whatOneComponentIsSetUpWithIsNotKeptWaitingByAnother() {
        cluster.rollouts.removeIf(rollout -> rollout.name().equals("aeterna"));
        cluster.rollouts.add(rollout("aeterna", 3, 0, true));

        assertThatThrownBy(() -> stack.deploy(SILENT, Duration.ofMillis(700)))
                .hasMessageContaining("'qdrant: set up' has been failing since");
    }

    /** Upstream's operator would make pods of the same names as those that are there. */
    @Test
    void ofOtherSoftwareNothingStays() {
        cluster.annotations.put(
                "namespace aeterna",
                Map.of(
                        "aeterna.chaos/profile",
                        "recommended",
                        "aeterna.chaos/upstream",
                        "backup/offline pooler/offline postgres/offline"));
        assertThatThrownBy(() -> stack.deploy(SILENT, Duration.ofMillis(1))).isInstanceOf(Problem.class);
        assertThat(cluster.acts).doesNotContain("delete namespace aeterna");

        cluster.annotations.put(
                "namespace aeterna", Map.of("aeterna.chaos/profile", "recommended", "aeterna.chaos/upstream", "opal"));
        assertThatThrownBy(() -> stack.deploy(SILENT, Duration.ofMillis(1))).isInstanceOf(Problem.class);
        assertThat(cluster.acts).contains("delete namespace aeterna");
    }

    @Test
    void onATestbedThatIsNotOursOtherSoftwareStays() {
        cluster.annotations.put(
                "namespace aeterna",
                Map.of(
                        "aeterna.chaos/profile",
                        "as-documented",
                        "aeterna.chaos/upstream",
                        "pooler/offline postgres/offline"));
        assertThatThrownBy(
                        () -> stack(new ForeignTestbed(cluster), "recommended").deploy(SILENT, Duration.ofMillis(1)))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("is an existing cluster");
        assertThat(cluster.acts).isEmpty();
    }

    @Test
    void onlyWhatIsThereCanRunElsewhere() {
        // In this order: baselines know a promise by a name that has this list in it.
        assertThat(stack.stateless())
                .containsExactly(
                        "aeterna", "aeterna-postgres-pooler-rw", "aeterna-opal-server", "aeterna-dragonfly-operator");
        assertThat(stack.nodeBound()).containsExactly("aeterna-postgres", "aeterna-qdrant", "aeterna-dragonfly");

        assertThat(stack("as-documented").stateless()).containsExactly("aeterna", "aeterna-opal-server");
    }

    @Test
    void saysWhereItsImagesComeFrom() {
        assertThat(stack.flavours())
                .hasSameSizeAs(stack.components())
                .containsKeys("api", "backup", "cache", "opal", "pooler", "postgres", "qdrant")
                .allSatisfy((component, flavour) -> assertThat(flavour).isEqualTo("offline"));
    }

    @Test
    void aProfileRefusesNamesThatItDoesNotHave() {
        assertThatThrownBy(() -> Profile.read(FOLDER, "as-documentd"))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("unknown profile 'as-documentd'");
        assertThatThrownBy(() -> stack.profile().with("postgres.tll", "5"))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("does not define postgres.tll");
    }

    @Test
    void aStackThatDeploysNothingRemovesNothing() {
        cluster.annotations.put("namespace aeterna", Map.of("aeterna.chaos/profile", "another"));
        new ComponentStack(new StackDefinition("aeterna", List.of()), stack.settings())
                .deploy(SILENT, Duration.ofSeconds(5));
        assertThat(cluster.acts).isEmpty();
    }
}
