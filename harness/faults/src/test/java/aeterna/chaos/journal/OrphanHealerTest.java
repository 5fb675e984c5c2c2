package aeterna.chaos.journal;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.FakeProvider;
import aeterna.chaos.fakes.FakeTestbed;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.fakes.LeftContainers;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.testbed.Machine;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OrphanHealerTest {
    private static final Undo THAW = new Undo.Thaw(new TreeSet<>(Set.of("node-1")));

    @TempDir
    private Path folder;

    private final FakeTime time = new FakeTime();
    private final FakeMachines machines = new FakeMachines("node-1", "node-2");
    private final FakeTestbed testbed = new FakeTestbed(machines, Set.of());
    private final FakeProvider provider = new FakeProvider(testbed);
    private final List<String> log = new ArrayList<>();
    private Journal journal;
    private OrphanHealer orphanHealer;

    @BeforeEach
    void open() {
        journal = new Journal(folder.resolve("journal.jsonl"), time);
        orphanHealer = new OrphanHealer(journal, provider, time, log::add);
    }

    private void breakSomething() {
        journal.announce("fake", "freeze node-1", List.of(THAW));
        machines.freeze(List.of("node-1"));
    }

    @Test
    void namesTheStartOfAFaultInWholeSeconds() {
        var announced = new Journal.JournalLine.Announced(
                "id", Instant.parse("2026-01-02T03:04:05.622334546Z"), "fake", "freeze node-1", List.of(THAW));
        assertThat(announced.description()).isEqualTo("freeze node-1 (started 2026-01-02T03:04:05Z)");
    }

    @Test
    void nothingToUndoIsNothingToSay() throws Exception {
        assertThat(orphanHealer.keep("fake")).isTrue();
        assertThat(log).isEmpty();
        assertThat(provider.acts).isEmpty();
    }

    @Test
    void whatIsOpenIsUndoneWhileTheTestbedIsKept() throws Exception {
        breakSomething();
        assertThat(orphanHealer.keep("fake")).isTrue();
        assertThat(machines.all()).allMatch(Machine::available);
        assertThat(journal.open("fake")).isEmpty();
        assertThat(provider.acts).containsExactly("reserve for UNDO", "release");
        assertThat(log).singleElement().asString().startsWith("rolled back: freeze node-1 (started ");
    }

    @Test
    void machinesComeBackAtOnceThoughTheApiCannotBeConnectedToAndTheRestComesLater() throws Exception {
        var cluster = new FakeCluster();
        var asked = new ArrayList<Duration>();
        provider.testbed = Optional.of(new FakeTestbed(machines, Set.of(), () -> "", () -> {
            assertThat(machines.all()).allMatch(Machine::available);
            asked.add(Duration.ofNanos(time.nanos()));
            if (time.nanos() < Duration.ofMinutes(2).toNanos()) {
                throw new Problem("the admin's key cannot be read", "Wait.");
            }
            return cluster;
        }));
        breakSomething();
        journal.announce("fake", "drain node-2", List.of(new Undo.Uncordon(new TreeSet<>(Set.of("node-2")))));

        assertThat(orphanHealer.keep("fake")).isTrue();

        assertThat(asked).first().isEqualTo(Duration.ZERO);
        assertThat(cluster.acts).containsOnly("uncordon node-2");
        assertThat(journal.open("fake")).isEmpty();
        assertThat(log.get(0)).startsWith("not rolled back yet: ").endsWith("the admin's key cannot be read");
    }

    @Test
    void theTestbedIsOpenedBeforeItCounts() throws Exception {
        orphanHealer.rehearse("fake");
        provider.testbed = Optional.empty();
        breakSomething();
        assertThat(orphanHealer.keep("fake")).isTrue();
        assertThat(machines.all()).allMatch(Machine::available);
    }

    @Test
    void aTestbedThatWasReplacedSinceIsLookedUpAnew() throws Exception {
        var old = new FakeMachines("node-1", "node-2");
        provider.testbed = Optional.of(new FakeTestbed(old, Set.of()));
        orphanHealer.rehearse("fake");
        old.failing("thaw");
        provider.testbed = Optional.of(testbed);
        breakSomething();
        assertThat(orphanHealer.keep("fake")).isTrue();
        assertThat(machines.all()).allMatch(Machine::available);
    }

    @Test
    void theRehearsalTouchesNothing() {
        var world = new FakeWorld();
        world.machines().powerOff(List.of("node-1"));
        world.cordon("node-2", true);
        var before = world.state();
        provider.testbed = Optional.of(world.testbed());
        orphanHealer.rehearse("fake");
        assertThat(world.state()).isEqualTo(before);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void whatTheEngineWasJustAskedToDoIsUndoneToo() throws Exception {
        journal.announce("fake", "freeze node-1", List.of(THAW));
        time.at(Duration.ofSeconds(1).toNanos(), () -> machines.freeze(List.of("node-1")));
        assertThat(orphanHealer.keep("fake")).isTrue();
        assertThat(machines.acts()).containsExactly("thaw [node-1]", "freeze [node-1]", "thaw [node-1]");
    }

    @Test
    void theProcessThatKeepsTheTestbedUndoesItAndTheWatcherIsQuiet() throws Exception {
        breakSomething();
        provider.keptByOthers = 3;
        provider.whileKept = () -> journal.heal("fake", Healer.through(testbed));
        assertThat(orphanHealer.keep("fake")).isTrue();
        assertThat(machines.acts()).containsExactly("freeze [node-1]", "thaw [node-1]");
        assertThat(log).isEmpty();
    }

    @Test
    void anEngineThatIsAwayIsWaitedFor() throws Exception {
        breakSomething();
        machines.failing("thaw");
        time.at(Duration.ofMinutes(2).toNanos(), () -> machines.failing(""));
        assertThat(orphanHealer.keep("fake")).isTrue();
        assertThat(machines.all()).allMatch(Machine::available);
        assertThat(log).hasSize(2);
        assertThat(log.get(0)).startsWith("not rolled back yet: the rollback is incomplete: Thaw");
        assertThat(log.get(1)).startsWith("rolled back: ");
    }

    @Test
    void whatCannotBeUndoneIsGivenUpLoudlyAndStaysOpen() throws Exception {
        breakSomething();
        machines.failing("thaw");
        assertThat(orphanHealer.keep("fake")).isFalse();
        assertThat(log).last().asString().isEqualTo("gave up after 15 min: run ./chaos heal to finish the rollback");
        assertThat(journal.open("fake")).hasSize(1);
    }

    @Test
    void aTestbedThatIsGoneHasNothingLeftToUndo() throws Exception {
        breakSomething();
        provider.testbed = Optional.empty();
        assertThat(orphanHealer.keep("fake")).isTrue();
        assertThat(log).containsExactly("the testbed no longer exists, so there is nothing to roll back");
    }

    @Test
    void aLoadIsRemovedAlthoughTheJournalIsEmpty() throws Exception {
        var containers = new LeftContainers();
        provider.testbed = Optional.of(containers.beside(testbed));
        orphanHealer.rehearse("fake");

        assertThat(orphanHealer.keep("fake")).isTrue();
        assertThat(containers.existing()).isEmpty();
        assertThat(provider.acts).containsExactly("reserve for UNDO", "release");
    }
}
