package aeterna.chaos.check;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.PromiseIds;
import aeterna.chaos.model.PromiseLabels;
import aeterna.chaos.model.Verdict;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class PromiseLabelsTest {
    static Stream<Arguments> released() {
        return Stream.of(
                arguments(
                        Promises.servedAgainWithin(ofSeconds(30)),
                        "served again within 30 s",
                        "recovery time at most 30 s"),
                arguments(
                        Promises.readsServedAgainWithin(ofMillis(2500)),
                        "reads served again within 2.5 s",
                        "recovery time of reads at most 2.5 s"),
                arguments(
                        Promises.servedAfterHealingWithin(ofSeconds(9)),
                        "served again within 9 s of healing",
                        "recovery time after fault removal at most 9 s"),
                arguments(
                        Promises.redundantAgainWithin(ofMinutes(2)),
                        "redundant again within 2 min",
                        "time to full redundancy at most 2 min"),
                arguments(
                        Promises.lossWindowWithin(ofSeconds(1)),
                        "acknowledged writes lost from 1 s at most",
                        "data loss window at most 1 s"),
                arguments(Promises.promotionsAtMost(0), "nobody is promoted", "no standby is promoted"),
                arguments(Promises.promotionsAtMost(2), "at most 2 promoted", "number of promotions at most 2"),
                arguments(Promises.noCollateralRestarts(), "no pod restarts for it", "no other pod restarts"),
                arguments(
                        Promises.noCollateralRestartsExcept("a", "b"),
                        "no pod restarts for it but of a, b",
                        "no other pod restarts, except pods of a, b"),
                arguments(
                        Promises.neverFewerReady("web", 2),
                        "never fewer than 2 of web Ready",
                        "Ready pods of web never below 2"),
                arguments(
                        Promises.rescheduledWithin(ofSeconds(5), List.of("a", "b")),
                        "whole on other nodes within 5 s: a, b",
                        "rescheduled to other nodes within 5 s: a, b"),
                arguments(
                        Promises.onlyTheseStayPending(List.of("db"), List.of()),
                        "exactly the pods that are bound to their nodes wait",
                        "only node-bound pods stay Pending"),
                arguments(
                        Promises.policyEnforced(),
                        "nobody but the gateway is ever let in",
                        "the NetworkPolicy admits only the gateway"),
                arguments(Promises.onlyTheseAlerts("$1"), "no alert fires but $1", "no alert fires except $1"),
                arguments(
                        Promises.alertsResolveWithin(ofSeconds(5)),
                        "alerts end within 5 s",
                        "alerts resolve within 5 s"),
                arguments(
                        Promises.restoredExactly(),
                        "restored to the point exactly",
                        "the point-in-time restore is exact"),
                arguments(
                        Promises.noAcknowledgedWriteLost(),
                        "no acknowledged write lost",
                        "no acknowledged write lost"));
    }

    @ParameterizedTest
    @MethodSource("released")
    void aReleasedPromiseKeepsItsStoredTextAndShowsItsLabel(Promise promise, String stored, String label) {
        var finding = Finding.of(promise, Verdict.HELD, "");

        assertThat(finding.promise()).isEqualTo(stored);
        assertThat(PromiseIds.ofText(stored)).isEqualTo(promise.id());
        assertThat(Expectation.names(stored, finding.id(), finding.promise())).isTrue();
        assertThat(finding.label()).isEqualTo(label).isEqualTo(promise.label()).isEqualTo(PromiseLabels.of(stored));
    }
}
