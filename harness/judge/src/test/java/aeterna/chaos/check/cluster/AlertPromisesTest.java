package aeterna.chaos.check.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.Promises;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What is judged by the alerts that their watcher wrote down: the act is at second 10, healing at 100, the end at 200. */
class AlertPromisesTest {
    private final Histories histories = new Histories();

    private static long nanos(long second) {
        return Duration.ofSeconds(second).toNanos();
    }

    private AlertPromisesTest fired(long second, String name) {
        histories.add(new Entry.AlertFired(nanos(second), name, "{node=node-1}"));
        return this;
    }

    private AlertPromisesTest resolved(long second, String name) {
        histories.add(new Entry.AlertResolved(nanos(second), name, "{node=node-1}"));
        return this;
    }

    private AlertPromisesTest watched() {
        histories.add(new Entry.AlertsWatched(nanos(1)));
        histories.act(10_000).add(new Entry.Healed(nanos(100))).end(200_000);
        return this;
    }

    private void assertThatIs(Promise promise, Verdict verdict, String because) {
        var finding = promise.judge(histories.history());
        assertThat(finding.verdict()).as(finding.because()).isEqualTo(verdict);
        assertThat(finding.because()).contains(because);
    }

    private static Promise fires(long seconds) {
        return Promises.alertFiresWithin("NodeGone", Duration.ofSeconds(seconds));
    }

    private static Promise over(long seconds) {
        return Promises.alertsResolveWithin(Duration.ofSeconds(seconds));
    }

    @Test
    void anAlertFiresInTimeAndEnds() {
        watched().fired(50, "NodeGone").resolved(130, "NodeGone");
        assertThatIs(fires(60), Verdict.HELD, "the alert fired after 40 s, promised 60 s: {node=node-1}");
        assertThatIs(fires(30), Verdict.BROKEN, "the alert fired after 40 s, promised 30 s");
        assertThatIs(over(60), Verdict.HELD, "NodeGone resolved last, 30 s after the fault was removed");
        assertThatIs(over(20), Verdict.BROKEN, "promised 20 s");
        assertThatIs(Promises.onlyTheseAlerts("NodeGone"), Verdict.HELD, "no unexpected alert fired");
        assertThatIs(Promises.onlyTheseAlerts(), Verdict.BROKEN, "unexpected alerts: NodeGone {node=node-1}");
    }

    @Test
    void anAlertThatNeverFires() {
        watched().fired(50, "SomethingElse").resolved(60, "SomethingElse");
        assertThatIs(fires(60), Verdict.BROKEN, "the alert did not fire");
        assertThatIs(Promises.onlyTheseAlerts("NodeGone"), Verdict.BROKEN, "SomethingElse");
    }

    @Test
    void anAlertThatFiredBeforeTheActSaysNothingOfIt() {
        fired(5, "NodeGone").watched();
        assertThatIs(fires(60), Verdict.BROKEN, "the alert did not fire");
    }

    @Test
    void anAlertThatNeverEnds() {
        watched().fired(50, "NodeGone");
        assertThatIs(
                over(60), Verdict.BROKEN, "NodeGone was still firing at the end, 100 s after the fault was removed");
        assertThatIs(over(600), Verdict.VOID, "still firing");
    }

    @Test
    void silenceOfAWatcherWhoNeverHadAnAnswerProvesNothing() {
        histories.act(10_000).end(200_000);
        assertThatIs(fires(60), Verdict.VOID, "Alertmanager never responded");
        assertThatIs(Promises.onlyTheseAlerts(), Verdict.VOID, "Alertmanager never responded");
    }

    @Test
    void aRuleThatFiresForManyIsNamedOnce() {
        watched().fired(50, "NodeGone").fired(51, "Other");
        histories.add(new Entry.AlertFired(nanos(52), "NodeGone", "{node=node-2}"));
        assertThatIs(
                Promises.onlyTheseAlerts(),
                Verdict.BROKEN,
                "NodeGone {node=node-1} and 1 more with that name; Other {node=node-1}");
    }
}
