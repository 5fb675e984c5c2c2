package aeterna.chaos.simulation.http;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.mutation.SimulatedRuns;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class GeneratedAppsTest {
    @TempDir
    private Path folder;

    private History run(GeneratedApp app) {
        return AppExperiment.run(app, new SimulatedRuns(folder));
    }

    @Tag("large")
    @ParameterizedTest
    @EnumSource(AppDefect.class)
    void theFirstApplicationWithEachDefectGetsItsVerdict(AppDefect defect) {
        var app = LongStream.range(1, 10_000)
                .mapToObj(GeneratedApp::of)
                .filter(one -> one.defect() == defect)
                .findFirst()
                .orElseThrow();
        // A client without a session retries until it is rate-limited, which is its own failure.
        var lockedOut =
                defect == AppDefect.NO_LOGIN && app.has(AppTrait.SESSIONS_LOST) && app.has(AppTrait.LOGIN_LIMIT);
        assertThat(run(app).judged().verdict())
                .as("%s", app)
                .isEqualTo(app.sound() ? Verdict.HELD : lockedOut ? Verdict.VOID : Verdict.BROKEN);
    }

    @ParameterizedTest
    @EnumSource(names = {"RAILS", "EXPRESS", "GO"})
    void ordinaryTraitsTogetherAreHeld(WebFramework framework) {

        var judged = run(new GeneratedApp(
                        framework, EnumSet.complementOf(EnumSet.of(AppTrait.UNCHECKED_WRITES)), AppDefect.NONE, 0))
                .judged();
        assertThat(judged.verdict()).as(judged.because()).isEqualTo(Verdict.HELD);
    }

    @Test
    void aReusedIdIsALossAndNoOutage() {
        var history = run(new GeneratedApp(WebFramework.GO, Set.of(), AppDefect.REUSED_IDS, 8));
        assertThat(history.all(Finding.class)
                        .filter(finding -> finding.verdict() != Verdict.HELD)
                        .map(Finding::reason))
                .containsExactly(Reason.DATA_LOST);
    }

    @Test
    void aLoginAtOnePodDoesNotHideTheRecordsOfTheOthers() {
        var traits = Set.of(AppTrait.LOGIN, AppTrait.SINGLE_SESSION, AppTrait.PRIVATE_RECORDS, AppTrait.COLD_POD);
        var judged = run(new GeneratedApp(WebFramework.GO, traits, AppDefect.NONE, 0))
                .judged();
        assertThat(judged.verdict()).as(judged.because()).isEqualTo(Verdict.HELD);
    }

    @Test
    void aLoginWhoseSessionFindsNothingHasFailed() {
        var traits = Set.of(AppTrait.LOGIN, AppTrait.PRIVATE_RECORDS, AppTrait.SOFT_ERRORS);
        assertThat(run(new GeneratedApp(WebFramework.LARAVEL, traits, AppDefect.LATE_LOGIN, 0))
                        .judged()
                        .verdict())
                .isEqualTo(Verdict.BROKEN);
    }
}
