package aeterna.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakeService;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.fakes.Rig;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Verdict;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A load that comes and goes. */
class SurgeTest {
    @TempDir
    Path folder;

    @Test
    void itsClientsLeaveWhenTheFaultIsHealedAndTheOthersWorkOn() {
        var rig = new Rig(folder);
        var leaving = Histories.writer("on top", Rig.SPACING);
        rig.fault.freezing(rig.machines, "node-1").doing(() -> rig.service.fail(Duration.ofSeconds(3)));

        var result = rig.runner()
                .run(rig.experiment().surge(rig.service.writes(leaving)).inject(rig.fault.untilServed()));

        assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.HELD);
        var history = result.history();
        var left = history.all(Entry.ClientEnded.class)
                .filter(ended -> ended.client().equals(leaving.name()))
                .findFirst()
                .orElseThrow();
        var healed = history.healedAt().orElseThrow();
        assertThat(left.at()).isLessThanOrEqualTo(healed);
        assertThat(history.ops(leaving))
                .anyMatch(op -> !op.ok())
                .allMatch(op ->
                        op.scheduled() <= left.at() + Duration.ofSeconds(4).toNanos());
        assertThat(history.externalClients())
                .filteredOn(client -> !client.equals(leaving))
                .hasSize(2)
                .allSatisfy(client ->
                        assertThat(history.ops(client)).filteredOn(Op::ok).anyMatch(op -> op.scheduled() > healed));
        assertThat(history.all(Entry.ReadBack.class).map(Entry.ReadBack::client))
                .as("its writes are in the ledger")
                .contains(leaving.name());
    }

    @Test
    void whatTheyAskedLastIsSeenToItsEnd() {
        var rig = new Rig(folder);
        rig.service.whenDown(FakeService.Dark.SWALLOWING);
        rig.fault
                .freezing(rig.machines, "node-1")
                .doing(() -> rig.time.at(
                        rig.time.nanos() + Duration.ofMillis(9_900).toNanos(),
                        () -> rig.service.fail(Duration.ofMillis(300))));

        var result = rig.runner()
                .run(rig.experiment()
                        .surge(rig.service.writes(Histories.writer("on top", Rig.SPACING)))
                        .inject(rig.fault.untilServed(Duration.ofSeconds(10))));

        assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.HELD);
    }

    @Test
    void itIsNotSentAwayWhileItIsNotServed() {
        var rig = new Rig(folder);
        rig.fault.freezing(rig.machines, "node-1").doing(() -> rig.service.fail(Duration.ofSeconds(100)));
        var history = rig.runner()
                .run(rig.experiment()
                        .surge(rig.service.writes(Histories.writer("on top", Rig.SPACING)))
                        .inject(rig.fault.untilServed())
                        .healAfter(Duration.ofSeconds(60)))
                .history();

        assertThat(Duration.ofNanos(
                        history.healedAt().orElseThrow() - history.injectedAt().orElseThrow()))
                .isGreaterThan(Duration.ofSeconds(100));
    }
}
