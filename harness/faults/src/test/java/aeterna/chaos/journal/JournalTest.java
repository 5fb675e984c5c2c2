package aeterna.chaos.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.Flow;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.FakeTestbed;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.model.Disk;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.testbed.Machine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalTest {
    private static final Undo THAW = new Undo.Thaw(new TreeSet<>(Set.of("node-1")));
    private static final Undo POWER_ON = new Undo.PowerOn(new TreeSet<>(Set.of("node-2")));
    private static final Undo RECONNECT = new Undo.Reconnect(new TreeSet<>(Set.of("node-1", "node-2")));

    @TempDir
    Path folder;

    private final FakeMachines machines = new FakeMachines("node-1", "node-2");
    private final Healer healer = Healer.through(new FakeTestbed(machines, Set.of()));
    private Path file;
    private Journal journal;

    @BeforeEach
    void open() {
        file = folder.resolve("below/journal.jsonl");
        journal = new Journal(file, new FakeTime());
    }

    @Test
    void everyKindOfUndoRoundTripsAndIsCarriedOut() {
        var world = new FakeWorld();
        var whole = world.state();
        var pod = new Place("node-3", "uid-app-3-2");
        world.machines().freeze(List.of("node-1"));
        world.machines().powerOff(List.of("node-2"));
        world.machines().cutOff(List.of("node-4"));
        world.podProcesses().freeze(pod, "uid-app-3-2-main-0", "");
        world.cordon("node-5", true);
        world.traffic().block("abcd", List.of(Flow.arriving(pod, "")));
        world.strain().stressCpu("efgh", List.of("node-6"), 1, 200);
        world.fill(pod, "/data", FakeWorld.VOLUME);
        world.failPod(world.pods().get(0), "ijkl");
        world.testbed().clocks().skew(pod, Duration.ofMinutes(1));
        world.disks.cutPower(List.of("node-2"));
        world.disks.stall(new Disk("node-6", "data"));
        var steps = List.<Undo>of(
                new Undo.Thaw(new TreeSet<>(Set.of("node-1"))),
                new Undo.PowerOn(new TreeSet<>(Set.of("node-2"))),
                new Undo.Reconnect(new TreeSet<>(Set.of("node-4"))),
                new Undo.ThawPods(new TreeSet<>(Set.of(pod))),
                new Undo.Uncordon(new TreeSet<>(Set.of("node-5"))),
                new Undo.ClearTraffic("abcd"),
                new Undo.ResumeKubelet(new TreeSet<>(Set.of("node-6"))),
                // ChangesTest and HelmUpgradeTest apply these three.
                new Undo.RollBackRelease("an earlier cluster", "web", "shop", 1, Duration.ofMinutes(1), false),
                new Undo.RestoreObjects("abcd"),
                new Undo.UndoCommand("an earlier cluster", "false", ".", "shop", Duration.ofMinutes(1)),
                // PodReturnTest applies it.
                new Undo.Untaint(new TreeSet<>(Set.of("a node of an earlier testbed"))),
                // OrderedInstallationTest applies it.
                new Undo.RemovePatchedStack("shop"),
                // CustomFaultTest applies one.
                new Undo.CustomRollback("mine", "mine.jar", "an earlier cluster", Map.of("key", "value")),
                new Undo.EndStrain("efgh", new TreeSet<>(Set.of("node-6"))),
                new Undo.EmptyVolume(pod, "/data"),
                new Undo.RestorePods("ijkl"),
                new Undo.RestoreClock(pod),
                new Undo.CollectCanaries(new TreeSet<>(Set.of("node-2"))),
                new Undo.ResumeDisk(new Disk("node-6", "data")));
        // A new kind of undo has to be added here, and to the healer.
        assertThat(steps.stream().<Class<?>>map(Undo::getClass)).hasSameSizeAs(Undo.class.getPermittedSubclasses());
        journal.announce("testbed", "all of them", steps);
        assertThat(journal.open("testbed").get(0).undo()).isEqualTo(steps);

        journal.heal("testbed", Healer.through(world.testbed()));
        assertThat(world.state()).isEqualTo(whole);
    }

    @Test
    void aLastingChangeIsRolledBackByNameOrByAnotherProcess() {
        machines.freeze(List.of("node-1"));
        var lasting = journal.announceLasting("testbed", "fix", List.of(THAW));

        assertThat(journal.heal("testbed", healer)).isEmpty();
        assertThat(new Journal(journal.file(), new FakeTime()).open("testbed")).containsExactly(lasting);

        journal.heal(lasting, healer);
        assertThat(machines.all()).allMatch(Machine::available);
        assertThat(journal.open()).isEmpty();
    }

    @Test
    void healingTwiceIsHealingOnce() {
        machines.freeze(List.of("node-1"));
        journal.announce("testbed", "freeze", List.of(THAW));
        assertThat(journal.heal("testbed", healer)).hasSize(1);
        assertThat(machines.all()).allMatch(Machine::available);
        assertThat(journal.heal("testbed", healer)).isEmpty();
        assertThat(machines.acts()).containsExactly("freeze [node-1]", "thaw [node-1]");
    }

    @Test
    void undoingAloneSignsNothingOff() {
        machines.freeze(List.of("node-1"));
        journal.announce("testbed", "freeze", List.of(THAW));
        journal.undo("testbed", healer);
        assertThat(machines.all()).allMatch(Machine::available);
        assertThat(journal.open("testbed")).hasSize(1);
        machines.failing("thaw");
        assertThatThrownBy(() -> journal.undo("testbed", healer)).isInstanceOf(Problem.class);
    }

    @Test
    void nothingIsAnnouncedWithoutAWatcher() {
        var unwatched = new Journal(file, new FakeTime(), () -> {
            throw new Problem("the watcher does not start", "See its log.");
        });
        assertThatThrownBy(() -> unwatched.announce("testbed", "freeze", List.of(THAW)))
                .isInstanceOf(Problem.class)
                .hasMessage("the watcher does not start");
        assertThat(file).doesNotExist();
    }

    @Test
    void halfAnInjectionIsUndoneAsAWhole() {
        journal.announce("testbed", "freeze a zone", List.of(new Undo.Thaw(new TreeSet<>(Set.of("node-1", "node-2")))));
        machines.freeze(List.of("node-1")); // and then the process died
        new Journal(file, new FakeTime()).heal("testbed", healer);
        assertThat(machines.all()).allMatch(Machine::available);
    }

    @Test
    void theNewestDamageIsUndoneFirst() {
        journal.announce("testbed", "first", List.of(THAW));
        journal.announce("testbed", "second", List.of(POWER_ON));
        journal.heal("testbed", healer);
        assertThat(machines.acts()).containsExactly("powerOn [node-2]", "thaw [node-1]");
    }

    @Test
    void machinesComeBackFirstAndWhatNeedsTheApiLast() {
        var steps = new ArrayList<Undo>();
        var node = new TreeSet<>(Set.of("node-1"));
        journal.announce("testbed", "freeze", List.of(THAW));
        journal.announce("testbed", "partition", List.of(new Undo.ClearTraffic("abcd")));
        journal.announce("testbed", "drain, and then a power cut", List.of(POWER_ON, new Undo.Uncordon(node)));
        assertThat(journal.heal("testbed", steps::add))
                .extracting(Journal.JournalLine.Announced::fault)
                .containsExactly("drain, and then a power cut", "partition", "freeze");
        assertThat(steps).containsExactly(POWER_ON, THAW, new Undo.ClearTraffic("abcd"), new Undo.Uncordon(node));
    }

    @Test
    void aStepThatFailsStopsNoOtherAndStaysOpen() {
        journal.announce("testbed", "power-off", List.of(POWER_ON));
        journal.announce("testbed", "freeze", List.of(THAW));
        machines.failing("thaw");
        assertThatThrownBy(() -> journal.heal("testbed", healer))
                .isInstanceOf(Problem.class)
                .hasMessage("the rollback is incomplete: Thaw[nodes=[node-1]]: the engine is gone");
        assertThat(machines.acts()).containsExactly("powerOn [node-2]");
        assertThat(journal.open("testbed"))
                .singleElement()
                .matches(open -> open.fault().equals("freeze"));

        machines.failing("");
        assertThat(journal.heal("testbed", healer)).hasSize(1);
        assertThat(journal.open("testbed")).isEmpty();
    }

    @Test
    void aFailedStepKeepsItsSuggestedFix() {
        journal.announce("staging", "isolate", List.of(new Undo.ClearTraffic("abcd")));
        Healer stuck = undo -> {
            throw new Problem("the object is stuck", "Delete the pod.");
        };
        assertThatThrownBy(() -> journal.heal("staging", stuck))
                .isInstanceOfSatisfying(
                        Problem.class,
                        problem -> assertThat(problem.remedy()).isEqualTo("Delete the pod. Then run ./chaos heal."));
    }

    @Test
    void damageThatWentWithAnEarlierTestbedIsSignedOff() {
        journal.announce("testbed", "freeze", List.of(new Undo.Thaw(new TreeSet<>(Set.of("node-6")))));
        assertThat(journal.heal("testbed", healer)).hasSize(1);
        assertThat(machines.acts()).isEmpty();
        assertThat(journal.open("testbed")).isEmpty();
    }

    @Test
    void aFullDiskKeepsNoDamageFromBeingUndone() {
        journal.announce("testbed", "power-off", List.of(POWER_ON));
        journal.announce("testbed", "freeze", List.of(THAW));
        Healer unwritable = undo -> {
            healer.heal(undo);
            if (Files.isRegularFile(file)) {
                makeUnwritable();
            }
        };
        assertThatThrownBy(() -> journal.heal("testbed", unwritable))
                .isInstanceOf(Problem.class)
                .hasMessageStartingWith("the rollback is incomplete: cannot write");
        assertThat(machines.acts()).containsExactly("thaw [node-1]", "powerOn [node-2]");
    }

    /** Even for root: a folder in the file's place takes no line. */
    private void makeUnwritable() {
        try {
            Files.delete(file);
            Files.createDirectory(file);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Test
    void anotherTestbedsDamageIsLeftAlone() {
        journal.announce("other", "freeze", List.of(THAW));
        assertThat(journal.heal("testbed", healer)).isEmpty();
        assertThat(journal.open("other")).hasSize(1);
    }

    @Test
    void noFileIsNoDamage() {
        assertThat(journal.open("testbed")).isEmpty();
        assertThat(journal.heal("testbed", healer)).isEmpty();
        assertThat(file).doesNotExist();
    }

    @Test
    void tornAtEveryByteItKnowsExactlyWhatWasCompletelyWritten() throws IOException {
        var first = journal.announce("testbed", "first – größer als ASCII", List.of(THAW));
        var afterFirst = Files.size(file);
        var second = journal.announce("testbed", "second", List.of(POWER_ON, RECONNECT));
        var afterSecond = Files.size(file);
        journal.heal("testbed", healer);
        var whole = Files.readAllBytes(file);
        var lines = Files.readAllLines(file);
        var afterSignOff = afterSecond + lines.get(2).length() + 1;

        for (var length = 0; length <= whole.length; length++) {
            Files.write(file, Arrays.copyOf(whole, length));
            var expected = length < afterFirst
                    ? List.<Journal.JournalLine.Announced>of()
                    : length < afterSecond
                            ? List.of(first)
                            : length < afterSignOff ? List.of(first, second) : List.of(first);
            if (length == whole.length) {
                expected = List.of();
            }
            assertThat(journal.open("testbed")).as("torn at byte %d", length).isEqualTo(expected);

            // And what is announced next is not swallowed by the torn line.
            var next = journal.announce("testbed", "next", List.of(THAW));
            assertThat(journal.open("testbed"))
                    .as("torn at byte %d", length)
                    .endsWith(next)
                    .hasSize(expected.size() + 1);
            journal.heal("testbed", healer);
            assertThat(journal.open("testbed")).isEmpty();
        }
    }

    @Test
    void aForeignLineIsNamed() throws IOException {
        journal.announce("testbed", "freeze", List.of(THAW));
        Files.writeString(file, "{\"type\":\"Nonsense\"}\n", StandardOpenOption.APPEND);
        assertThatThrownBy(() -> journal.open("testbed"))
                .isInstanceOf(Problem.class)
                .hasMessageStartingWith(file + ":2: invalid record: ");
    }

    @Test
    void anUnwritablePlaceIsNamed() throws IOException {
        Files.writeString(folder.resolve("file"), "");
        var unwritable = new Journal(folder.resolve("file/journal.jsonl"), new FakeTime());
        assertThatThrownBy(() -> unwritable.announce("testbed", "freeze", List.of(THAW)))
                .isInstanceOf(Problem.class)
                .hasMessageStartingWith("cannot write ");
    }
}
