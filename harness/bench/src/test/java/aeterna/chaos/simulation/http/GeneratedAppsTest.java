package aeterna.chaos.simulation.http;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.mutation.SimulatedRuns;
import aeterna.chaos.report.ExperimentResult;
import aeterna.chaos.report.output.ResultText;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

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
        assertThat(run(app).judged().verdict()).as("%s", app).isEqualTo(lockedOut ? Verdict.VOID : app.rightVerdict());
    }

    @ParameterizedTest
    @EnumSource(names = {"RAILS", "EXPRESS", "GO"})
    void ordinaryTraitsTogetherAreHeld(WebFramework framework) {

        var judged = run(new GeneratedApp(
                        framework,
                        EnumSet.complementOf(EnumSet.of(
                                AppTrait.UNCHECKED_WRITES, AppTrait.USED_UP_QUOTA, AppTrait.STRAY_LOGIN_FAILURE)),
                        AppDefect.NONE,
                        0))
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
    void aMeasuredLoginThatEndsTheSessionFailsNoPoll() {
        var traits =
                Set.of(AppTrait.LOGIN, AppTrait.SINGLE_SESSION, AppTrait.PRIVATE_RECORDS, AppTrait.UNCHECKED_WRITES);
        var history = run(new GeneratedApp(WebFramework.GO, traits, AppDefect.NONE, 0));
        assertThat(history.all(Op.class)).isNotEmpty().allMatch(Op::ok);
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

    private static GeneratedApp with(String traits, AppDefect defect, int damaged) {
        var named =
                Stream.of(traits.split(" ", -1)).filter(name -> !name.isEmpty()).map(AppTrait::valueOf);
        return new GeneratedApp(WebFramework.GO, named.collect(Collectors.toSet()), defect, damaged);
    }

    @Tag("large")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        JOB_STATE                      | STUCK_JOBS       | 8 | 8 records did not reach their final state
        JOB_STATE CANCELLED_JOBS       | STUCK_JOBS       | 1 | 1 record did not reach its final state
        JOB_STATE                      | FAILED_JOBS      | 1 | 1 record did not reach its final state
        JOB_STATE SLOW_JOBS            | FAILED_JOBS      | 8 | 8 records did not reach their final state
        JOB_STATE                      | LATER_JOBS_FAIL  | 0 | records did not reach their final state
        JOB_STATE QUICK_JOBS           | LATER_JOBS_FAIL  | 0 | records did not reach their final state
        ''                             | UNREADABLE_ROWS  | 1 | 1 record is unreadable
        ''                             | UNREADABLE_ROWS  | 32 | 32 records are unreadable
        ''                             | LOAD_SHEDDING    | 0 | HTTP 429
        UNCHECKED_WRITES               | EMPTY_LIST       | 0 | entries
        LOGIN                          | SOME_LOGINS_FAIL | 1 | logins of client user failed
        LOGIN                          | SOME_LOGINS_FAIL | 2 | logins of client user failed
        """)
    void anOrdinaryOutageIsTheOnlyBrokenPromise(String traits, AppDefect defect, int damaged, String symptom) {
        assertThat(run(with(traits, defect, damaged)).all(Finding.class))
                .filteredOn(finding -> finding.verdict() == Verdict.BROKEN)
                .singleElement()
                .satisfies(finding -> assertThat(finding.because()).contains(symptom));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "JOB_STATE SLOW_JOBS",
                "JOB_STATE JOB_BACKLOG",
                "JOB_STATE QUICK_JOBS JOB_BACKLOG",
                "JOB_STATE CANCELLED_JOBS",
                "UNCHECKED_WRITES DRAINING_LIST",
                "LOGIN STRAY_LOGIN_FAILURE"
            })
    void whatOnlyResemblesSuchAnOutageIsHeld(String traits) {
        var judged = run(with(traits, AppDefect.NONE, 0)).judged();

        assertThat(judged.verdict()).as(judged.because()).isEqualTo(Verdict.HELD);
    }

    @Test
    void unfinishedJobsAreNamedWithTheirFieldAndBothValues() {
        var history = run(with("JOB_STATE", AppDefect.STUCK_JOBS, 8));

        assertThat(ResultText.plain(ExperimentResult.of(history)))
                .contains("'state' is 'running' instead of 'done'")
                .doesNotContain("ignore");
    }

    @ParameterizedTest
    @ValueSource(strings = {"USED_UP_QUOTA", "USED_UP_QUOTA SHORT_OUTAGE", "USED_UP_QUOTA UNCHECKED_WRITES LOGIN"})
    void aQuotaThatTheClientUsesUpProvesNothing(String traits) {
        var judged = run(with(traits, AppDefect.NONE, 0)).judged();

        assertThat(judged.verdict()).as(judged.because()).isEqualTo(Verdict.VOID);
        assertThat(judged.reason()).isEqualTo(Reason.CLIENT_FAILED);
        assertThat(judged.because()).contains("rate limit", "'every'");
    }

    @Test
    void aUsedUpQuotaExcusesNoOutageBeforeIt() {
        assertThat(run(with("USED_UP_QUOTA", AppDefect.LONG_OUTAGE, 0)).judged().verdict())
                .isEqualTo(Verdict.BROKEN);
    }

    @Test
    void jobsThatOutlastTheRunAreNamedAsNotChecked() {
        var history = run(with("JOB_STATE SLOW_JOBS JOB_BACKLOG", AppDefect.NONE, 0));

        assertThat(history.judged().verdict()).isEqualTo(Verdict.HELD);
        assertThat(ExperimentResult.of(history).conditions())
                .anyMatch(note -> note.contains("cannot find unfinished jobs"));
    }
}
