package aeterna.chaos.expect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.check.ImplicitChecks;
import aeterna.chaos.check.Promises;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.Expectation.Word;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.PromiseIds;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.verdict.trial.Series;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExpectationsTest {
    private static Expectations of(String text) {
        return Expectations.of(Yaml.parse("expected.yaml", text));
    }

    @Test
    void expectationsOfTheFirstReleaseMeanTheSame() {
        var expectations = Expectations.read(Path.of("src/test/stored/scenarios/expected.yaml"));

        assertThat(expectations.of("ZoneDrainScenario.everyPodReschedules", "recommended", "k3s-offline", "k3s"))
                .hasToString("BROKEN: a pod whose volume is on a drained node runs nowhere else;"
                        + " what replicates by itself is served by its other instances");
        assertThat(expectations.of("DiskFullScenario.any", "recommended", "k3s-offline", "k3s"))
                .isEqualTo(Expectation.held());
        assertThat(expectations.of("DiskFullScenario.any", "recommended", "k3s").word())
                .isEqualTo(Word.NOT_APPLICABLE);
    }

    @Test
    void theNarrowerWordWins() {
        var expectations = of("""
            PostgresScenario:
              any:
                any: HELD
                kind: "NOT APPLICABLE: no power over machines"
            PostgresScenario.survives:
              as-documented:
                any:
                  BROKEN: ANY 2 of 2 standbys
                kind: HELD
            """);
        assertThat(expectations.of("PostgresScenario.survives", "as-documented", "k3s"))
                .isEqualTo(new Expectation(Word.BROKEN, "ANY 2 of 2 standbys"));
        assertThat(expectations.of("PostgresScenario.survives", "as-documented", "kind"))
                .isEqualTo(Expectation.held());
        assertThat(expectations.of("PostgresScenario.survives", "as-documented", "kind-offline", "kind"))
                .isEqualTo(Expectation.held());
        assertThat(expectations.of("PostgresScenario.survives", "recommended", "kind"))
                .hasToString("NOT APPLICABLE: no power over machines");
        assertThat(expectations.of("PostgresScenario.other", "recommended", "k3s"))
                .isEqualTo(Expectation.held());
        assertThat(expectations.of("OtherScenario.any", "recommended", "k3s")).isEqualTo(Expectation.held());
        assertThat(Expectations.none().of("OtherScenario.any", "recommended", "k3s"))
                .isEqualTo(Expectation.held());
        assertThat(expectations.scenarios()).containsExactly("PostgresScenario", "PostgresScenario.survives");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "A: {p: {k: BROKN}}             | expected.yaml:1: unknown expected result 'BROKN'",
                "A: {p: {k: BROKEN}}            | expected.yaml:1: BROKEN requires a reason",
                "A: {p: {k: HELD or BROKEN}}    | expected.yaml:1: HELD or BROKEN requires a reason",
                "A: {p: {k: 'HELD: luckily'}}   | expected.yaml:1: HELD does not take a reason",
                "A: {p: {k: {BROKEN: x, HELD: y}}} | expected.yaml:1: expected one result here, but found 2",
                "A: {p: {k: HELD (served)}}     | expected.yaml:1: HELD does not take a list of promises",
                "A: {p: {k: 'BROKEN (a,): x'}}  | expected.yaml:1: a promise id is missing in '(a,)'",
                "A: {p: {k: 'BROKEN (): x'}}    | expected.yaml:1: a promise id is missing in '()'",
                "A: {p: {k: 'BROKEN (a: x'}}    | expected.yaml:1: unknown expected result 'BROKEN (a'",
                "A: {p: {k: BROKEN (served)}}   | expected.yaml:1: BROKEN requires a reason",
                "A: {p: HELD}                   | expected.yaml:1: a mapping (key: value) is expected here",
                "A: {p: {k: [HELD]}}            | expected.yaml:1: a single value is expected here",
                "A: {p: {k: HELD, k: HELD}}     | expected.yaml:1: ",
            })
    void whatIsMalformedIsNamedWithItsLine(String text, String message) {
        assertThatThrownBy(() -> of(text)).isInstanceOf(Problem.class).hasMessageStartingWith(message);
    }

    private static History ended(Verdict verdict, Word expected) {
        return new History(List.of(
                Histories.began("S.m", new Expectation(expected, expected == Word.HELD ? "" : "why")),
                new Entry.Judged(
                        9, verdict, "because", verdict == Verdict.VOID ? Reason.NOT_APPLICABLE : Reason.NONE)));
    }

    @ParameterizedTest
    @CsvSource({
        "HELD, HELD, 0",
        "HELD, BROKEN, 1",
        "HELD, VOID, 3",
        "BROKEN, BROKEN, 0",
        "BROKEN, HELD, 1", // what the expectation rests on is no longer so
        "BROKEN, VOID, 3",
        "EITHER, HELD, 0",
        "EITHER, BROKEN, 0",
        "EITHER, VOID, 3",
        "NOT_APPLICABLE, VOID, 0",
        "NOT_APPLICABLE, HELD, 1",
        "NOT_APPLICABLE, BROKEN, 1",
    })
    void theExitCodeIsTheDeviation(Word expected, Verdict verdict, int exitCode) {
        assertThat(Tally.of(List.of(ended(verdict, expected))).exitCode()).isEqualTo(exitCode);
    }

    private static History late(String expected, Verdict writes) {
        return late(expected, writes, Entry.FORMAT);
    }

    private static History late(String expected, Verdict writes, int format) {
        var usual =
                Histories.began("S.m", of("S: {any: {any: '" + expected + "'}}").of("S.m", "recommended"));
        var promises = List.of("writes served again within 30 s", "no acknowledged write lost");
        return new History(List.of(
                new Entry.Began(
                        0,
                        usual.wallTime(),
                        usual.setting(),
                        usual.experiment(),
                        usual.fault(),
                        usual.hold(),
                        promises,
                        format,
                        JudgeSettings.DEFAULT),
                finding(promises.get(0), Verdict.BROKEN),
                finding(promises.get(1), writes),
                new Entry.Judged(9, Verdict.BROKEN, "because")));
    }

    @Test
    void anUnnamedPromiseMustBeHeldExceptInStoredRuns() {
        assertThat(Tally.of(List.of(late("BROKEN (recoveryTime): slow", Verdict.VOID)))
                        .exitCode())
                .isEqualTo(3);
        assertThat(Tally.of(List.of(late("BROKEN (served again): slow", Verdict.VOID, 2)))
                        .exitCode())
                .isZero();
    }

    @Test
    void readsCeilingsAndReasonCodes() {
        var read = of(
                "S: {a: {any: 'BROKEN (recoveryTime under 90s, nothing lost): x'}, b: {any: 'NOT APPLICABLE (unsteady): y'}}");
        assertThat(read.of("S.m", "a").mayBreak()).containsExactly("recoveryTime", "noDataLoss");
        assertThat(read.of("S.m", "a").ceilings()).isEqualTo(Map.of("recoveryTime", Duration.ofSeconds(90)));
        assertThat(read.of("S.m", "b").voidReasons()).containsExactly(Reason.UNSTEADY);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "BROKEN (served agian): x | unknown promise 'served agian'",
                "BROKEN (noDataLoss under 5s): x | 'noDataLoss' measures no time",
                "BROKEN (recoveryTime under 5 parsecs): x | 5 parsecs",
                "NOT APPLICABLE (unstedy): x | unknown reason code 'unstedy'"
            })
    void refusesANameThatMeansNothingWithItsLine(String expected, String message) {
        var promises = List.of(Promises.servedAgainWithin(Duration.ofSeconds(30)), Promises.noAcknowledgedWriteLost());
        assertThatThrownBy(() -> {
                    var read = of("S:\n  any:\n    any: '" + expected + "'");
                    read.requireNamed(read.of("S.m", "a"), promises, ImplicitChecks.IDS);
                })
                .isInstanceOf(Problem.class)
                .hasMessageContainingAll(":3", message);
    }

    private static Finding finding(String promise, Verdict verdict) {
        return new Finding(
                promise,
                verdict,
                Optional.empty(),
                Optional.empty(),
                Duration.ZERO,
                "because",
                List.of(),
                PromiseIds.ofText(promise),
                Reason.defaultFor(verdict));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "BROKEN (served again): slow (3.2): very | HELD | 0",
                "BROKEN (served again): slow | BROKEN | 1",
                "BROKEN (recoveryTime): slow | HELD | 0",
                "BROKEN (recoveryTime): slow | BROKEN | 1",
                "HELD or BROKEN (served again): slow | BROKEN | 1",
                "BROKEN (served again, write lost): both | BROKEN | 0",
                "BROKEN (served again, write lost): both | HELD | 0",
                "BROKEN (sevred again): mistyped | HELD | 1",
                "BROKEN: anything (3.2) | BROKEN | 0",
            })
    void aKnownDelayCoversNoLostWrite(String expected, Verdict writes, int exitCode) {
        var history = late(expected, writes);

        assertThat(history.began().setting().expected()).hasToString(expected);
        assertThat(Tally.of(List.of(history)).exitCode()).isEqualTo(exitCode);
        assertThat(new Series(List.of(late(expected, Verdict.HELD), history)).asExpected())
                .isEqualTo(exitCode == 0);
    }

    @Test
    void aDeviationOutweighsWhatWasNotProven() {
        var tally = Tally.of(Stream.of(Verdict.values())
                .map(verdict -> ended(verdict, Word.HELD))
                .toList());
        assertThat(tally.exitCode()).isEqualTo(1);
        assertThat(tally.asExpected()).containsExactly("S.m is HELD (because), expected HELD");
        assertThat(tally.deviated()).containsExactly("S.m is BROKEN (because), expected HELD");
        assertThat(tally.unproven()).containsExactly("S.m is VOID (because), expected HELD");
    }

    @Test
    void aRunThatDiedIsUnproven() {
        assertThat(Tally.of(List.of(new History(List.of(Histories.began())))).exitCode())
                .isEqualTo(3);
    }
}
