package aeterna.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Histories;
import aeterna.chaos.fakes.Rig;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Verdict;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RisingTest {
    @TempDir
    Path folder;

    private Rig rig;
    private final AtomicInteger looks = new AtomicInteger();

    @BeforeEach
    void assemble() {
        rig = new Rig(folder);
    }

    /** A run of more than two minutes under clients that become more until the check no longer holds. */
    private History run(int most, SteadyCheck untouched) {
        var rising =
                new Rising(wave -> rig.service.writes(Histories.writer("wave " + wave, Rig.SPACING)), most, untouched);
        rig.fault.freezing(rig.machines, "node-1");
        var result =
                rig.runner().run(rig.experiment().surge(rising).inject(rig.fault.untilServed(Duration.ofMinutes(2))));
        assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.HELD);
        return result.history();
    }

    private static long waves(History history) {
        return history.all(Entry.ClientBegan.class)
                .filter(began -> began.client().name().startsWith("wave"))
                .count();
    }

    @Test
    void moreComeUntilItIsEnoughAndAllOfThemLeave() {
        var history = run(
                9, SteadyCheck.named("three replicas", () -> new SteadyCheck.Look(looks.incrementAndGet() < 3, "")));
        assertThat(waves(history)).isEqualTo(3);
        assertThat(history.all(Entry.ClientEnded.class).map(Entry.ClientEnded::client))
                .containsExactly("wave 1", "wave 2", "wave 3");
    }

    @Test
    void theNumberOfWavesIsLimited() {
        assertThat(waves(run(2, SteadyCheck.named("three replicas", () -> new SteadyCheck.Look(true, "")))))
                .isEqualTo(2);
    }

    @Test
    void whatCannotBeSeenIsLookedAtAgain() {
        var history = run(2, SteadyCheck.named("three replicas", () -> {
            if (looks.incrementAndGet() == 1) {
                throw new IllegalStateException("no answer");
            }
            return new SteadyCheck.Look(true, "");
        }));
        assertThat(waves(history)).isEqualTo(2);
        assertThat(history.all(Entry.Trouble.class).map(Entry.Trouble::what))
                .contains("could not add clients yet: no answer");
    }
}
