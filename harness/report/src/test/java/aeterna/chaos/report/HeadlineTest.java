package aeterna.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeadlineTest {
    @Test
    void saysWhenNoExperimentCheckedData(@TempDir Path directory) {
        var checked = SampleRun.broken();
        var unchecked = new History(checked.entries().stream()
                .filter(entry -> !(entry instanceof Entry.ReadBack))
                .toList());
        var run = new RunDirectory(directory);
        var none = Summary.of(new Report(run, List.of(unchecked), List.of())).overview();
        var some = Summary.of(new Report(run, List.of(checked), List.of())).overview();

        assertThat(none.headline()).endsWith("; no data was checked");
        assertThat(none.dataChecked()).isFalse();
        assertThat(some.headline()).doesNotContain("no data");
        assertThat(some.dataChecked()).isTrue();
    }
}
