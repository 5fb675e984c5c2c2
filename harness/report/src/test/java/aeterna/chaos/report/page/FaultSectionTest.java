package aeterna.chaos.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Histories;
import aeterna.chaos.format.Html;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.Stage;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class FaultSectionTest {
    private static final Floor.Part LEASE =
            new Floor.Part("primary lease", Duration.ofSeconds(15), Stage.DECIDE, "leaseDurationSeconds: 15");

    private static String written(Entry.FloorComputed computed) {
        var page = new Html();
        new FaultSection(page).write(new Histories().add(computed).act(1_000).history());
        return page.toString();
    }

    @Test
    void theFloorNamesItsTermsAndTheSettingToBlame() {
        var promotion = new Floor.Part("promotion", Duration.ofSeconds(1), Stage.PROMOTE, "");
        assertThat(written(new Entry.FloorComputed(
                        1, new Floor(List.of(LEASE, promotion)), List.of("served again within 5 s"), false)))
                .contains("<dd>16 s: primary lease 15 s + promotion 1 s"
                        + " (mostly due to leaseDurationSeconds: 15)"
                        + ". These promises cannot be met with the configured timers: recovery time at most 5 s");
        assertThat(written(new Entry.FloorComputed(1, new Floor(List.of())))).contains("no configured timer delays");
    }

    @Test
    void whatNeverEndsIsNotToldAsACentury() {
        var never = new Floor.Part("primary lease", Floor.NEVER, Stage.DECIDE, "the manager renews it");
        assertThat(written(new Entry.FloorComputed(1, new Floor(List.of(never, LEASE)))))
                .contains("<dd>never: primary lease never")
                .contains(" (the manager renews it)");
    }
}
