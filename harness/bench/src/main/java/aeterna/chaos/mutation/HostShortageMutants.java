package aeterna.chaos.mutation;

import static aeterna.chaos.check.Promises.errorRateAtMost;
import static aeterna.chaos.check.Promises.neverFewerReady;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.mutation.Mutant.defect;
import static aeterna.chaos.mutation.Ruling.LOST;
import static aeterna.chaos.mutation.Ruling.broken;
import static aeterna.chaos.mutation.Ruling.late;
import static aeterna.chaos.mutation.Ruling.unproven;
import static aeterna.chaos.mutation.When.after;
import static aeterna.chaos.mutation.When.between;
import static aeterna.chaos.mutation.When.cycling;
import static aeterna.chaos.mutation.When.untilRemoval;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import java.util.List;

/** Misses that a shortage of the host's CPUs explains, and similar ones that it must not excuse. */
final class HostShortageMutants {
    private HostShortageMutants() {}

    static List<Mutant> all() {
        return List.of(
                defect(
                        "65 s outage, 41 s of it waiting for the host",
                        unproven(Reason.CPU_STARVED),
                        s -> s.starvedByHost(0, 65, 0.63).store().refuses(between(0, 65))),
                defect(
                        "down for three times the limit on half a host",
                        late(Reason.LATE),
                        s -> s.starvedByHost(0, 110, 0.5).store().refuses(between(0, 90))),
                defect(
                        "goes down later, for three times the limit on half a host",
                        late(Reason.LATE),
                        s -> s.starvedByHost(0, 115, 0.55).store().refuses(between(5, 95))),
                defect("40 s outage on a starved host, 35 s of it in a timer", late(Reason.LATE), s -> {
                    s.fault().timer(ofSeconds(35));
                    s.starvedByHost(0, 40, 1).store().refuses(between(0, 40));
                }),
                defect(
                        "never recovers on a starved host",
                        late(Reason.NEVER_RECOVERED),
                        s -> s.starvedByHost(0, 300, 0.9).store().refuses(after(0))),
                defect(
                        "times out for ever on a host that was overloaded before the fault",
                        unproven(Reason.OVERLOADED),
                        s -> s.overloaded(0.7).unhealthy(after(1)).store().hangs(after(0))),
                defect(
                        "a rollout is stuck while requests time out on an overloaded host",
                        unproven(Reason.STUCK),
                        s -> s.overloaded(0.7)
                                .sees(20, at -> new RunEvent.FaultStuck(at, "web-2 is not ready"))
                                .store()
                                .hangs(after(0))),
                defect(
                        "a rollout is stuck while an overloaded host serves",
                        broken("faultCompletes", Reason.STUCK),
                        s -> s.overloaded(0.7).sees(20, at -> new RunEvent.FaultStuck(at, "web-2 is not ready"))),
                defect(
                        "times out for ever, and saturates the host only after the fault",
                        late(Reason.NEVER_RECOVERED),
                        s -> s.podWaits(0.7).store().hangs(after(0))),
                defect(
                        "times out for ever on an overloaded host, but hardly waits for it",
                        late(Reason.NEVER_RECOVERED),
                        s -> s.overloaded(0.1).store().hangs(after(0))),
                defect(
                        "refuses for ever on an overloaded host",
                        late(Reason.NEVER_RECOVERED),
                        s -> s.overloaded(0.7).store().refuses(after(0))),
                defect(
                        "never fails over on an overloaded host",
                        late(Reason.ENDED_BY_HEALING),
                        s -> s.holdFor(40).overloaded(0.7).store().hangs(untilRemoval())),
                defect(
                        "is always late, and starved only in its first attempt",
                        late(Reason.LATE),
                        s -> s.starvedByHost(0, s.attempt() == 1 ? 40 : 0, 0.8)
                                .store()
                                .refuses(between(0, 40))),
                defect(
                        "flaps for ever on a busy host",
                        late(Reason.RELAPSED),
                        s -> s.starvedByHost(0, 300, 0.4).store().refuses(cycling(3, 4))),
                defect(
                        "recovers, and then fails until the end on an overloaded host",
                        unproven(Reason.CPU_STARVED),
                        s -> s.starvedByHost(10, 300, 0.9)
                                .unhealthy(after(20))
                                .store()
                                .hangs(between(0, 5).or(after(20)))),
                defect(
                        "never fails over on a starved host",
                        late(Reason.ENDED_BY_HEALING),
                        s -> s.holdFor(40).starvedByHost(0, 70, 1).store().refuses(untilRemoval())),
                defect(
                        "goes down later and until the removal on a starved host",
                        late(Reason.ENDED_BY_HEALING),
                        s -> s.holdFor(40).starvedByHost(0, 70, 0.9).store().refuses(after(5).and(untilRemoval()))),
                defect(
                        "loses writes on a starved host",
                        LOST,
                        s -> s.starvedByHost(0, 40, 1).store().stores(0, between(1, 2))),
                defect(
                        "fails again while it waits for the host",
                        unproven(Reason.CPU_STARVED),
                        s -> s.starvedByHost(35, 39, 0.8)
                                .store()
                                .refuses(between(0, 25).or(between(35, 39)))),
                defect(
                        "fails again while it hardly waits for the host",
                        late(Reason.RELAPSED),
                        s -> s.starvedByHost(35, 39, 0.3)
                                .store()
                                .refuses(between(0, 25).or(between(35, 39)))),
                defect(
                        "too many errors because of the host",
                        unproven(Reason.CPU_STARVED),
                        s -> s.promise(errorRateAtMost(0.2))
                                .starvedByHost(0, 10, 0.6)
                                .store()
                                .refuses(between(0, 10))),
                defect(
                        "too many errors on any host",
                        broken("errorRate", Reason.ERRORS),
                        s -> s.promise(errorRateAtMost(0.1))
                                .starvedByHost(0, 10, 0.6)
                                .store()
                                .refuses(between(0, 10))),
                defect(
                        "stays slow because of the host",
                        unproven(Reason.CPU_STARVED),
                        s -> s.starvedByHost(0, 130, 0.8).store().takes(ofMillis(600), after(0))),
                defect(
                        "stays slow on any host",
                        broken("latencyRestored", Reason.SLOW),
                        s -> s.starvedByHost(0, 130, 0.2).store().takes(ofMillis(600), after(0))),
                defect(
                        "a starved pod fails its readiness probe",
                        unproven(Reason.CPU_STARVED),
                        s -> unreadyForAWhile(s, 0).starvedByHost(0, 12, 0.8)),
                defect(
                        "a pod crashes on a starved host",
                        broken("minReady.db", Reason.VIOLATED),
                        s -> unreadyForAWhile(s, 1).starvedByHost(0, 12, 0.8)),
                defect(
                        "a health check fails again while the host is starved",
                        unproven(Reason.CPU_STARVED),
                        s -> s.promise(servedAgainWithin(ofSeconds(30)), redundantAgainWithin(ofSeconds(10)))
                                .starvedByHost(18, 28, 0.8)
                                .unhealthy(between(0, 5).or(between(26, 28)))));
    }

    private static Simulation unreadyForAWhile(Simulation simulation, int restarts) {
        return simulation
                .promise(neverFewerReady("db", 2))
                .pod(-1, "db-2", "second", 0, true)
                .pod(10, "db-2", "second", 0, false)
                .pod(13, "db-2", "second", restarts, true);
    }
}
