package aeterna.chaos.mutation;

import static aeterna.chaos.check.Promises.aStandbyIsPromoted;
import static aeterna.chaos.check.Promises.alertFiresWithin;
import static aeterna.chaos.check.Promises.atMostOneLeader;
import static aeterna.chaos.check.Promises.neverFewerReady;
import static aeterna.chaos.check.Promises.onlyTheseAlerts;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.check.Promises.writesMeetTheFault;
import static aeterna.chaos.mutation.Mutant.defect;
import static aeterna.chaos.mutation.Ruling.broken;
import static aeterna.chaos.mutation.Ruling.late;
import static aeterna.chaos.mutation.Ruling.unproven;
import static aeterna.chaos.mutation.When.after;
import static aeterna.chaos.mutation.When.beforeFault;
import static aeterna.chaos.mutation.When.between;
import static aeterna.chaos.mutation.When.oneIn;
import static aeterna.chaos.mutation.When.untilRemoval;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.check.Promises;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import java.util.List;
import java.util.Optional;

/** Defects that an excuse, a repetition or missing evidence could hide. */
final class EvidenceMutants {
    private EvidenceMutants() {}

    /** The witness of the first attempt loses sight of the fault at second 40. */
    static Simulation witnessFailsOnce(Simulation simulation) {
        simulation.holdFor(45).fault().seenAs(Observation.Extent.NOTHING, after(simulation.attempt() == 1 ? 40 : 999));
        return simulation;
    }

    static List<Mutant> all() {
        return List.of(
                defect(
                        "spins on the CPU, and is down for 100 s",
                        late(Reason.LATE),
                        s -> s.busy(0, 100, 1).store().refuses(between(0, 100))),
                defect(
                        "40 s outage on a busy machine on which nothing waits",
                        late(Reason.LATE),
                        s -> s.busy(0, 40, 0).store().refuses(between(0, 40))),
                defect(
                        "40 s outage, and waiting for a CPU only afterwards",
                        late(Reason.LATE),
                        s -> s.busy(41, 55, 1).store().refuses(between(0, 40))),
                defect("40 s outage on a starved machine, 35 s of it in a timer", late(Reason.LATE), s -> {
                    s.fault().timer(ofSeconds(35));
                    s.busy(0, 40, 1).store().refuses(between(0, 40));
                }),
                defect(
                        "spins, and never fails over",
                        late(Reason.ENDED_BY_HEALING),
                        s -> s.holdFor(40).busy(0, 40, 1).store().refuses(untilRemoval())),
                defect(
                        "40 s outage, 20 s of it waiting for a CPU",
                        unproven(Reason.CPU_STARVED),
                        s -> s.busy(0, 40, 0.5).store().refuses(between(0, 40))),
                defect(
                        "late on a starved machine in every other attempt",
                        unproven(Reason.CPU_STARVED),
                        s -> s.busy(0, 40, 1).store().refuses(between(0, s.attempt() % 2 == 1 ? 40 : 25))),
                defect("late while the witness fails, in time if repeated", unproven(Reason.FAULT_MISSED), s -> {
                    s.hold(Hold.untilServed())
                            .fault()
                            .seenAs(Observation.Extent.NOTHING, after(s.attempt() == 1 ? 40 : 999));
                    s.store().refuses(between(0, s.attempt() == 1 ? 60 : 5));
                }),
                defect(
                        "too many errors while the witness fails, none if repeated",
                        unproven(Reason.FAULT_MISSED),
                        s -> witnessFailsOnce(s)
                                .promise(Promises.errorRateAtMost(0.01))
                                .store()
                                .refuses(between(0, s.attempt() == 1 ? 10 : 0))),
                defect(
                        "too few Ready pods while the witness fails, enough if repeated",
                        unproven(Reason.FAULT_MISSED),
                        s -> witnessFailsOnce(s)
                                .promise(neverFewerReady("db", 1))
                                .pod(5, "db-1", "first", 0, s.attempt() > 1)),
                defect(
                        "a check fails after the witness, and passes if repeated",
                        broken("check.books", Reason.VIOLATED),
                        s -> witnessFailsOnce(s)
                                .command("books", Optional.empty(), s.attempt() == 1 ? 1 : 0, after(0))),
                defect(
                        "a check fails before the stack has settled, and passes if repeated",
                        unproven(Reason.FAULT_MISSED),
                        s -> witnessFailsOnce(s)
                                .unhealthy(untilRemoval())
                                .command("books", Optional.empty(), s.attempt() == 1 ? 1 : 0, after(0))),
                Mutant.control(
                        "the witness fails once, and nothing is missed",
                        s -> witnessFailsOnce(s).promise(Promises.errorRateAtMost(0.01))),
                defect(
                        "the load generator stalls across the limit",
                        unproven(Reason.PROBER_STALLED),
                        s -> s.proberStalls(20, ofSeconds(15)).store().refuses(between(0, 34))),
                defect(
                        "an alert never fires on a starved machine",
                        broken("alertFires.Down", Reason.NEVER_HAPPENED),
                        s -> s.holdFor(70)
                                .promise(alertFiresWithin("Down", ofSeconds(60)))
                                .busy(0, 90, 1)
                                .sees(-1, Entry.AlertsWatched::new)),
                defect(
                        "restarts in place where a promotion is promised",
                        broken("promotion", Reason.NEVER_HAPPENED),
                        s -> s.promise(aStandbyIsPromoted()).store().refuses(between(0, 10))),
                defect(
                        "a new revision is never Ready",
                        broken("faultCompletes", Reason.STUCK),
                        s -> s.fault().seenAs(Observation.Extent.REQUESTED, after(0))),
                defect(
                        "a PodDisruptionBudget blocks the drain",
                        broken("faultCompletes", Reason.STUCK),
                        s -> s.hold(Hold.untilServed()).fault().stuck("db-1 can never be evicted")),
                defect("no primary is left to kill", broken("faultCompletes", Reason.STUCK), s -> {
                    s.fault().stuck("no target was left");
                    s.store().refuses(after(0));
                }),
                defect(
                        "errors before the fault only",
                        unproven(Reason.UNSTEADY),
                        s -> s.store().refuses(beforeFault().and(oneIn(25)))),
                defect(
                        "every other request times out once the clients start",
                        unproven(Reason.OVERLOADED),
                        s -> s.store().hangs(beforeFault().and(oneIn(2)))),
                defect("unhealthy before the fault", unproven(Reason.UNSTEADY), s -> s.unhealthy(When.ALWAYS)),
                defect(
                        "the fault does nothing",
                        unproven(Reason.FAULT_MISSED),
                        s -> s.fault().seenAs(Observation.Extent.NOTHING, When.ALWAYS)),
                defect(
                        "the fault hits another pod",
                        unproven(Reason.FAULT_MISSED),
                        s -> s.fault().seenAs(Observation.Extent.ELSEWHERE, after(0))),
                defect(
                        "no write fails on the full disk",
                        unproven(Reason.NO_EVIDENCE),
                        s -> s.holdFor(20).promise(writesMeetTheFault())),
                defect(
                        "the pod watch loses events",
                        unproven(Reason.WATCH_GAP),
                        s -> s.promise(neverFewerReady("db", 1))
                                .sees(2, at -> new RunEvent.WatchLost(at, RunEvent.WatchLost.PODS, "reset"))
                                .sees(9, at -> new RunEvent.WatchResumed(at, RunEvent.WatchLost.PODS))),
                defect(
                        "the alert watch ends",
                        unproven(Reason.WATCH_GAP),
                        s -> s.promise(onlyTheseAlerts())
                                .sees(-1, Entry.AlertsWatched::new)
                                .sees(2, at -> new RunEvent.WatchLost(at, RunEvent.WatchLost.ALERTS, "refused"))),
                defect(
                        "the role watch ends",
                        unproven(Reason.WATCH_GAP),
                        s -> s.promise(atMostOneLeader("db"))
                                .role(-1, "db-1", "leader")
                                .sees(2, at -> new RunEvent.WatchLost(at, RunEvent.WatchLost.roles("db"), "refused"))),
                defect(
                        "a limit of 1 s at one request in 2 s",
                        unproven(Reason.REFUSED),
                        s -> s.promise(servedAgainWithin(ofSeconds(1))).store().askedEvery(ofSeconds(2))));
    }
}
