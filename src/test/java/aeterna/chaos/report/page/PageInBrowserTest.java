package aeterna.chaos.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.report.Browser;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.Reports;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.report.SampleRun;
import aeterna.chaos.report.output.ReportFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page as a person sees it: opened and clicked through in a headless Chromium, with no network. */
class PageInBrowserTest {
    private static final long MOST_BYTES = 3_000_000;

    @TempDir
    private Path folder;

    private static int clicks(String told) {
        assertThat(told).matches("\\d+ clicks, wrong: \\[\\]");
        return Integer.parseInt(told.replaceAll(" .*", ""));
    }

    @Test
    void everyTimelineIsDrawnAndNothingThatCanBeClickedFails() throws Exception {
        var browser = Browser.find(folder);
        var run = SampleRun.write(new Reports(folder.resolve("reports")));
        ReportFiles.write(Report.read(run));
        // By its own two scripts alone, which its policy lets run: lanes and latencies of three scenarios.
        assertThat(browser.dom(run.page()).split("<canvas", -1)).hasSize(1 + 3 * 2);
        assertThat(clicks(browser.clickThrough(run.page()))).isGreaterThan(40);
    }

    @Tag("large")
    @Test
    void aWholeNightFitsThePageAndOpensToWhatWasNotExpected() throws Exception {
        var histories = CatalogueRun.histories();
        assertThat(histories).hasSizeGreaterThan(74);
        var unexpected = histories.stream()
                .filter(history -> !history.began().setting().expected().metBy(history))
                .count();
        assertThat(unexpected).isBetween(1L, 5L);

        var page = folder.resolve("report.html");
        Files.writeString(page, Page.of(new Report(new RunDirectory(folder), histories, List.of())));
        assertThat(Files.size(page)).isBetween(MOST_BYTES / 4, MOST_BYTES);
        assertThat(Files.readString(page)).contains("What has its volume there runs nowhere else");

        var browser = Browser.find(folder);
        assertThat(browser.dom(page).split("<canvas", -1)).hasSize(1 + (int) unexpected * 2);
        assertThat(clicks(browser.clickThrough(page))).isGreaterThan(4 * histories.size());
    }
}
