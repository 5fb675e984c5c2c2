package aeterna.chaos.expect;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.Histories;
import aeterna.chaos.junit.Verdicts;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.PromiseIds;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.run.Result;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How JUnit reports a result that has an expectation. */
class ExpectedAssertionTest {
    private static Expectations of(String text) {
        return Expectations.of(Yaml.parse("expected.yaml", text));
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

    @Test
    void anotherPromiseThanTheKnownOneFailsTheTest() {
        var history = late("BROKEN (served again): slow", Verdict.BROKEN);
        var result = new Result(Verdict.BROKEN, "a write is lost", List.of(), history, Optional.empty());

        assertThatThrownBy(() -> Verdicts.assertHeld(result))
                .hasMessageStartingWith("BROKEN: ")
                .hasMessageContainingAll(
                        "Expected  BROKEN (served again): slow", "Not accepted: no acknowledged write lost");
    }
}
