package aeterna.chaos.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.Disks.Canary;
import aeterna.chaos.cluster.Disks.DataMount;
import aeterna.chaos.cluster.Prober.Reached;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.fakes.Rig;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.journal.Healer;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Disk;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.run.Result;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What power cuts and stalls must prove or refuse, beyond the contract of all faults. */
class StorageFaultsTest {
    @TempDir
    Path folder;

    private final FakeWorld world = new FakeWorld();
    private final Targets targets = Targets.on(world.testbed());

    private static Target pods(String... names) {
        return random ->
                BlastRadius.of(Stream.of(names).map(name -> "aeterna/" + name).toList(), List.of(), List.of());
    }

    private Result run(HeldFault fault) {
        var rig = new Rig(folder);
        return rig.runner(world.testbed()).run(rig.experiment().inject(fault.holdFor(Duration.ofSeconds(5))));
    }

    private PreparedFault prepare(Fault fault) {
        return fault.prepare(world.testbed(), new Random(7));
    }

    private void mount(String pod, String path, Optional<Disk> disk) {
        mount(pod, path, disk, Duration.ZERO);
    }

    private void mount(String pod, String path, Optional<Disk> disk, Duration idle) {
        world.disks.otherMounts.add(new DataMount(
                world.parts("aeterna", pod).orElseThrow().uid(), path, disk, Optional.of(idle), path.equals("/keys")));
    }

    private static void assertVoid(Result result, Reason reason, String because) {
        assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.VOID);
        assertThat(result.history().first(Entry.Voided.class).orElseThrow().reason())
                .isEqualTo(reason);
        assertThat(result.because()).contains(because);
    }

    @ParameterizedTest
    @CsvSource({
        "UNSYNCED, the unsynced canary survived on data on node-3",
        "MISSING, the synced canary is missing on data on node-3"
    })
    void oneWrongCanaryMakesAPowerCutVoid(Canary kept, String because) {
        world.disks.keeps.put("node-3", kept);
        var cut = PowerCut.of(pods("app-1", "app-3"));

        assertVoid(run(cut), Reason.FAULT_MISSED, because);
        assertVoid(run(Together.of(FreezePod.of(pods("app-5")), cut)), Reason.FAULT_MISSED, because);
    }

    @Test
    void aPowerOffThatMissesAVolumeIsNoPowerCut() {
        world.disks.missed.add("node-2");

        assertVoid(run(PowerCut.of(targets.zone("zone-a"))), Reason.FAULT_MISSED, "not shut down: data on node-2");
    }

    @Test
    void everyPowerOffDropsUnsyncedWrites() {
        world.disks.keeps.put("node-1", Canary.UNSYNCED);

        assertVoid(run(PowerOffNode.of(pods("app-1"))), Reason.FAULT_MISSED, "unsynced canary survived");
        assertVoid(run(PowerOffNode.of(targets.zone("zone-a"))), Reason.FAULT_MISSED, "unsynced canary survived");
    }

    /** A sync after the clients' first write would hide a store that does not sync. */
    @Test
    void theInstallationIsSyncedBeforeTheClientsOfAPowerFailureStart() {
        var events = new ArrayList<String>();
        var rig = new Rig(folder);
        world.disks.onSync = () -> events.add("sync");
        rig.observers.add(recorder -> {
            events.add("start");
            return () -> {};
        });

        for (var fault : List.of(FreezePod.of(pods("app-1")), PowerOffNode.of(pods("app-1")))) {
            rig.runner(world.testbed()).run(rig.experiment().inject(fault.holdFor(Duration.ofSeconds(5))));
        }

        assertThat(events).containsExactly("start", "sync", "start");
    }

    @Test
    void aPowerOffNeedsNoVolume() {
        world.disks.withoutVolume.add("node-1");

        assertThat(run(PowerOffNode.of(pods("app-1"))).verdict()).isEqualTo(Verdict.HELD);
    }

    @ParameterizedTest
    @CsvSource({"0, 0, false", "0, 1, false", "0, 20, true", "10, 600, true", "60, 600, false"})
    void aSparedMountHoldsDataIfItIsWrittenInsteadOfAVolume(int idle, int volumeIdle, boolean holdsData) {
        world.disks.mountsData = false;
        mount("app-1", "/volume", Optional.of(new Disk("node-1", "data")), Duration.ofSeconds(volumeIdle));
        mount("app-1", "/spared", Optional.empty(), Duration.ofSeconds(idle));
        var off = PowerOffNode.of(pods("app-1"));

        for (var fault : List.of(off, off.withRequestsInFlight(), Together.of(FreezePod.of(pods("app-5")), off))) {
            assertThat(prepare(fault).planned().sparedData())
                    .map(Injected.SparedData::path)
                    .isEqualTo(holdsData ? List.of("/spared") : List.of());
        }
    }

    @Test
    void aSparedMountWithKeysHoldsDataAlsoBesideAVolume() {
        world.add("web-1", "node-1", Map.of(), "ReplicaSet/web-5d4");
        mount("web-1", "/volume", Optional.of(new Disk("node-1", "data")));
        mount("web-1", "/keys", Optional.empty());

        assertThat(prepare(PowerOffNode.of(pods("web-1"))).planned().sparedData())
                .containsExactly(new Injected.SparedData("aeterna/web", false, "/keys"));
    }

    @Test
    void aPowerCutIsNotOverUntilItsCanariesAreRead() throws Exception {
        var cut = prepare(PowerCut.of(pods("app-1")));
        cut.inject(new FakeTime());

        world.machines().powerOn(List.of("node-1"));
        assertThat(cut.witness().look().seen()).isEqualTo(Extent.PARTLY);

        world.disks.collectCanaries(List.of("node-1"));
        assertThat(cut.witness().look().seen()).isEqualTo(Extent.NOTHING);
    }

    @Test
    void aPowerCutWithoutAVolumeIsNotApplicable() {
        world.disks.withoutVolume.add("node-1");

        assertVoid(run(PowerCut.of(targets.node("node-1"))), Reason.NOT_APPLICABLE, "there is no volume on node-1");
        assertVoid(run(PowerCut.of(pods("app-1", "app-3"))), Reason.NOT_APPLICABLE, "writes to /data would survive");
    }

    @Test
    void onlyTheHistoryNamesTheStorageThatAPowerCutSpares() throws Exception {
        world.disks.withoutVolume.add("node-1");
        mount("app-2", "/scratch", Optional.empty());
        var cut = prepare(PowerCut.of(targets.zone("zone-a")));

        cut.inject(new FakeTime());

        assertThat(cut.witness().look().seen()).isEqualTo(Extent.LANDED);
        assertThat(cut.planned().sparedMounts()).containsExactly("aeterna/app-1:/data", "aeterna/app-2:/scratch");
        assertThat(cut.witness().look().what()).doesNotContain("app-1", "app-2");
    }

    @Test
    void theHistoryHasTheSparedMountsWithThoseOfTheTargetFirst() {
        mount("app-1", "/scratch", Optional.empty());
        mount("app-2", "/scratch", Optional.empty());
        var cut = PowerCut.of(pods("app-2"));

        for (var fault : List.of(cut, Together.of(FreezePod.of(pods("app-5")), cut))) {
            assertThat(run(fault).history().injection().orElseThrow().planned().sparedMounts())
                    .containsExactly("aeterna/app-2:/scratch", "aeterna/app-1:/scratch");
        }
    }

    @Test
    void anotherProcessRollsBackAPowerCutThatEndedAfterTheFreeze() {
        var before = world.state();
        var file = folder.resolve("journal.jsonl");
        var undo = Stream.of(PowerCut.of(pods("app-1", "app-3")), StallDisk.of(pods("app-5")))
                .flatMap(fault -> prepare(fault).planned().undo().stream())
                .toList();
        new Journal(file, new FakeTime()).announce("fake", "storage faults", undo);
        world.disks.stall(new Disk("node-5", "data"));
        world.machines().freeze(List.of("node-1", "node-3"));
        world.disks.cutPower(List.of("node-1"));

        new Journal(file, new FakeTime()).heal("fake", Healer.through(world.testbed()));

        assertThat(world.state()).isEqualTo(before);
    }

    @Test
    void aStallNeedsAPathOnlyToChooseAmongVolumes() {
        var log = new Disk("node-1", "log");
        mount("app-1", "/log", Optional.of(log));
        mount("app-1", "/scratch", Optional.empty());

        assertThat(prepare(StallDisk.of(pods("app-1"), "/log/")).planned().undo())
                .containsExactly(new Undo.ResumeDisk(log));
        for (var unclear : List.of(StallDisk.of(pods("app-1")), StallDisk.of(pods("app-1"), "/scratch"))) {
            assertThatThrownBy(() -> prepare(unclear))
                    .isInstanceOfSatisfying(
                            Problem.class,
                            refused -> assertThat(refused.remedy()).contains("/data, /log."));
        }
    }

    @Test
    void aStallEndsWithItsNode() throws Exception {
        var stall = prepare(StallDisk.of(pods("app-1")));
        stall.inject(new FakeTime());

        world.disks.cutPower(List.of("node-1"));

        assertThat(stall.witness().look().seen()).isEqualTo(Extent.REMEDIED);
    }

    @ParameterizedTest
    @CsvSource({"CLOSED", "UNREACHABLE"})
    void aPowerFailureThatAPeerIsToldAboutIsVoid(Reached notice) {
        world.afterPowerOff = notice;
        var because = "should be half-open, but is " + notice;

        assertVoid(run(PowerOffNode.of(targets.zone("zone-a"))), Reason.FAULT_MISSED, because);
        assertVoid(run(PowerCut.of(pods("app-1"))), Reason.FAULT_MISSED, because);
    }

    @Test
    void theSilenceOfANodeThatWasAlreadyIsolatedIsNotClaimed() throws Exception {
        var off = prepare(PowerOffNode.of(targets.zone("zone-a")));
        world.machines().cutOff(List.of("node-2"));

        off.inject(new FakeTime());

        var seen = off.witness().look();
        assertThat(seen.seen()).isEqualTo(Extent.LANDED);
        assertThat(seen.what()).contains("node-1 from before the fault is still half-open", "node-2 is not verified");
    }
}
