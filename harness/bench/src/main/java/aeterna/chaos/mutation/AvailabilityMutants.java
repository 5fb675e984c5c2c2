package aeterna.chaos.mutation;

import static aeterna.chaos.check.Promises.disconnectsAtMost;
import static aeterna.chaos.check.Promises.errorRateAtMost;
import static aeterna.chaos.check.Promises.latencyAtMost;
import static aeterna.chaos.check.Promises.newPodReadyWithin;
import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.servedAfterHealingWithin;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.check.Promises.totalDowntimeAtMost;
import static aeterna.chaos.mutation.Mutant.defect;
import static aeterna.chaos.mutation.Ruling.broken;
import static aeterna.chaos.mutation.Ruling.late;
import static aeterna.chaos.mutation.Ruling.unproven;
import static aeterna.chaos.mutation.When.after;
import static aeterna.chaos.mutation.When.afterRemoval;
import static aeterna.chaos.mutation.When.between;
import static aeterna.chaos.mutation.When.cycling;
import static aeterna.chaos.mutation.When.oneIn;
import static aeterna.chaos.mutation.When.only;
import static aeterna.chaos.mutation.When.over;
import static aeterna.chaos.mutation.When.share;
import static aeterna.chaos.mutation.When.untilRemoval;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.check.LatencyPeriod;
import aeterna.chaos.model.Disconnect;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Reason;
import java.util.List;

/** Stacks that are down for too long, come back and fail again, keep failing or stay slow. */
final class AvailabilityMutants {
    private AvailabilityMutants() {}

    static List<Mutant> all() {
        return List.of(
                defect("40 s outage", late(Reason.LATE), s -> s.store().refuses(between(0, 40))),
                defect(
                        "a stream is closed, and its replacement falls silent",
                        broken("disconnects.db", Reason.ERRORS),
                        s -> s.promise(disconnectsAtMost("db", 1))
                                .store()
                                .disconnects(Disconnect.CLOSED, When.once(2))
                                .disconnects(Disconnect.SILENT, When.once(6))),
                defect("31 s outage", late(Reason.LATE), s -> s.store().refuses(between(0, 31))),
                defect("45 s of timeouts", late(Reason.LATE), s -> s.store().hangs(between(0, 45))),
                defect(
                        "only reused connections fail for 40 s",
                        late(Reason.LATE),
                        s -> s.store().refuses(between(0, 40).and(over(Op.Connection.REUSED)))),
                defect(
                        "only reads fail for 40 s",
                        late(Reason.LATE),
                        s -> s.store().refuses(between(0, 40).and(only(Op.Kind.READ)))),
                defect(
                        "writes fail for 20 s, then reads for 20 s",
                        late(Reason.RELAPSED),
                        s -> s.store()
                                .refuses(between(0, 20)
                                        .and(only(Op.Kind.WRITE))
                                        .or(between(20, 40).and(only(Op.Kind.READ))))),
                defect(
                        "never comes back",
                        late(Reason.NEVER_RECOVERED),
                        s -> s.store().refuses(after(0))),
                defect(
                        "fails permanently from second 8",
                        late(Reason.NEVER_RECOVERED),
                        s -> s.store().refuses(after(8))),
                defect(
                        "hangs permanently from second 27",
                        late(Reason.NEVER_RECOVERED),
                        s -> s.store().hangs(after(27))),
                defect(
                        "27 s down and 3 s up, forever",
                        late(Reason.RELAPSED),
                        s -> s.store().refuses(cycling(27, 3))),
                defect(
                        "15 s down and 4 s up, forever",
                        late(Reason.RELAPSED),
                        s -> s.store().refuses(cycling(15, 4))),
                defect(
                        "2 s down and 12 s up, forever",
                        late(Reason.RELAPSED),
                        s -> s.store().refuses(cycling(2, 12))),
                defect(
                        "relapse 10 s after a recovery of 20 s",
                        late(Reason.RELAPSED),
                        s -> s.store().refuses(between(0, 20).or(between(30, 35)))),
                defect(
                        "relapse just before the limit",
                        late(Reason.RELAPSED),
                        s -> s.store().refuses(between(0, 3).or(between(28, 33)))),
                defect(
                        "1.8 s gap every 5 s during a roll-out",
                        late(Reason.RELAPSED),
                        s -> s.promise(servedAgainWithin(ofSeconds(2)))
                                .store()
                                .refuses(cycling(1.8, 3.2).and(between(0, 30)))),
                defect(
                        "10 % of requests keep failing",
                        late(Reason.ERRORS), s -> s.store().refuses(after(0).and(share(0.1)))),
                defect(
                        "every 25th request keeps failing",
                        late(Reason.ERRORS),
                        s -> s.store().refuses(after(0).and(oneIn(25)))),
                defect(
                        "every 25th request keeps failing, at one request a second",
                        late(Reason.ERRORS),
                        s -> s.store().askedEvery(ofSeconds(1)).refuses(after(0).and(oneIn(25)))),
                defect(
                        "a third of new connections fail for 47 s",
                        late(Reason.ERRORS),
                        s -> s.store()
                                .askedEvery(ofMillis(200))
                                .refuses(between(0, 47).and(oneIn(3)).and(over(Op.Connection.NEW)))),
                defect(
                        "answers take 1.9 s from then on",
                        broken("latencyRestored", Reason.SLOW),
                        s -> s.store().takes(ofMillis(1900), after(0))),
                defect(
                        "answers take 300 ms from then on",
                        broken("latencyRestored", Reason.SLOW),
                        s -> s.store().takes(ofMillis(300), after(0))),
                defect(
                        "40 s above the latency limit",
                        late(Reason.SLOW),
                        s -> s.store().awaitedFor(ofSeconds(2), ofMillis(200)).takes(ofMillis(500), between(0, 40))),
                defect(
                        "p99 above its promise",
                        broken("latency.p99", Reason.SLOW),
                        s -> s.promise(latencyAtMost(99, ofMillis(100)))
                                .store()
                                .takes(ofMillis(400), after(0).and(oneIn(20)))),
                defect(
                        "median after recovery above its promise",
                        broken("latency.after.p50", Reason.SLOW),
                        s -> s.promise(latencyAtMost(50, ofMillis(20), LatencyPeriod.AFTER))
                                .store()
                                .takes(ofMillis(60), after(0))),
                defect(
                        "three outages of 4 s",
                        broken("totalDowntime", Reason.LATE),
                        s -> s.promise(totalDowntimeAtMost(ofSeconds(10)))
                                .store()
                                .refuses(cycling(4, 4).and(between(0, 24)))),
                defect(
                        "a 3 s outage against an error rate of 1 %",
                        broken("errorRate", Reason.ERRORS),
                        s -> s.promise(errorRateAtMost(0.01)).store().refuses(between(0, 3))),
                defect(
                        "down from second 17 until the fault is removed",
                        late(Reason.ENDED_BY_HEALING),
                        s -> s.holdFor(45).store().refuses(after(17).and(untilRemoval()))),
                defect(
                        "never fails over, and returns with its node",
                        late(Reason.ENDED_BY_HEALING),
                        s -> s.hold(Hold.untilServed()).store().hangs(untilRemoval())),
                defect(
                        "flaps until the fault is removed",
                        late(Reason.ENDED_BY_HEALING),
                        s -> s.hold(Hold.untilServed())
                                .store()
                                .refuses(cycling(15, 4).and(untilRemoval()))),
                defect(
                        "down until a fault shorter than the limit is removed",
                        unproven(Reason.ENDED_BY_HEALING),
                        s -> s.holdFor(10).store().refuses(untilRemoval())),
                defect(
                        "the returning node causes a 40 s outage",
                        late(Reason.LATE),
                        s -> s.hold(Hold.untilServed())
                                .store()
                                .refuses(between(0, 5).or(afterRemoval(3, 43)))),
                defect(
                        "flaps after the fault is removed",
                        broken("recoveryAfterHealing", Reason.RELAPSED),
                        s -> s.holdFor(20)
                                .promise(servedAfterHealingWithin(ofSeconds(30)))
                                .store()
                                .refuses(untilRemoval().or(afterRemoval(0, 60).and(cycling(10, 4))))),
                defect("the second of three kills takes 35 s", late(Reason.LATE), s -> {
                    s.fault().repeated(3, ofSeconds(60));
                    s.store().refuses(between(0, 5).or(between(60, 95)));
                }),
                defect("an outage that spans two kills", late(Reason.LATE), s -> {
                    s.fault().repeated(2, ofSeconds(20));
                    s.store().refuses(between(0, 40));
                }),
                defect("every 25th request fails through five kills", late(Reason.ERRORS), s -> {
                    s.fault().repeated(5, ofSeconds(25));
                    s.store().refuses(between(0, 125).and(oneIn(25)));
                }),
                defect(
                        "every fifth request fails through five kills, at one request a second",
                        late(Reason.ERRORS),
                        s -> {
                            s.fault().repeated(5, ofSeconds(25));
                            s.store()
                                    .askedEvery(ofSeconds(1))
                                    .refuses(between(0, 125).and(oneIn(5)));
                        }),
                defect(
                        "a 4 s outage, and then every 12th request fails until the fault is removed",
                        late(Reason.ENDED_BY_HEALING),
                        s -> s.holdFor(45)
                                .store()
                                .askedEvery(ofSeconds(1))
                                .refuses(between(0, 4).or(untilRemoval().and(oneIn(12))))),
                defect(
                        "a 20 s outage hides most of the errors of every 12th request",
                        unproven(Reason.NO_EVIDENCE),
                        s -> s.holdFor(45)
                                .store()
                                .askedEvery(ofSeconds(1))
                                .refuses(between(0, 20).or(untilRemoval().and(oneIn(12))))),
                defect(
                        "an outage until 20 s after the removal hides most of the errors of every 12th request",
                        unproven(Reason.NO_EVIDENCE),
                        s -> s.holdFor(24)
                                .promise(servedAfterHealingWithin(ofSeconds(30)))
                                .store()
                                .askedEvery(ofSeconds(1))
                                .refuses(untilRemoval()
                                        .or(afterRemoval(0, 20))
                                        .or(afterRemoval(0, 45).and(oneIn(12))))),
                defect(
                        "every 12th request fails until the fault is removed, at one request a second",
                        late(Reason.ENDED_BY_HEALING),
                        s -> s.holdFor(45)
                                .store()
                                .askedEvery(ofSeconds(1))
                                .refuses(untilRemoval().and(oneIn(12)))),
                defect(
                        "every 50th request fails for a minute",
                        late(Reason.ERRORS),
                        s -> s.store().refuses(between(0, 60).and(oneIn(50)))),
                defect(
                        "down from 25 s to 50 s after the fault is removed",
                        broken("recoveryAfterHealing", Reason.LATE),
                        s -> s.holdFor(20)
                                .promise(servedAfterHealingWithin(ofSeconds(30)))
                                .store()
                                .refuses(afterRemoval(25, 50))),
                defect(
                        "a 1.5 s outage against an error rate of 1 %, with a long wait for redundancy",
                        broken("errorRate", Reason.ERRORS),
                        s -> s.promise(errorRateAtMost(0.01))
                                .with(usual -> usual.timeout(ofSeconds(300)))
                                .unhealthy(between(0, 170))
                                .store()
                                .refuses(between(0, 1.5))),
                defect(
                        "a 0.2 s outage that the removal of the fault cuts short",
                        unproven(Reason.ENDED_BY_HEALING),
                        s -> s.holdFor(45)
                                .store()
                                .askedEvery(ofMillis(50))
                                .refuses(after(44.8).and(untilRemoval()))),
                defect(
                        "answers take 400 ms for a minute",
                        broken("latencyRestored", Reason.SLOW),
                        s -> s.store().takes(ofMillis(400), between(0, 60))),
                defect(
                        "0.2 s down every 12 s, forever",
                        late(Reason.ERRORS),
                        s -> s.store().refuses(cycling(0.2, 11.8))),
                defect(
                        "fully redundant after 90 s",
                        broken("redundancyTime", Reason.LATE),
                        s -> s.unhealthy(between(0, 90))),
                defect(
                        "never regains redundancy",
                        broken("redundancyTime", Reason.UNHEALTHY),
                        s -> s.unhealthy(after(0))),
                defect(
                        "unhealthy at the end, with only recovery promised",
                        broken("healthyAtEnd", Reason.UNHEALTHY),
                        s -> s.promise(servedAgainWithin(ofSeconds(30))).unhealthy(after(0))),
                defect(
                        "dead at the end, with only data promised",
                        broken("healthyAtEnd", Reason.UNHEALTHY),
                        s -> s.promise(noAcknowledgedWriteLost()).store().refuses(after(5))),
                defect(
                        "the replacement is Ready once, then crash-loops",
                        broken("newPodReady", Reason.NEVER_HAPPENED).and("healthyAtEnd", Reason.UNHEALTHY),
                        s -> s.promise(servedAgainWithin(ofSeconds(30)), newPodReadyWithin(ofSeconds(30)))
                                .pod(4, "db-1", "second", 0, true)
                                .pod(12, "db-1", "second", 1, false)
                                .unhealthy(between(0, 4).or(after(12)))),
                defect(
                        "Ready for 8 s of every 12",
                        broken("healthyAtEnd", Reason.UNHEALTHY),
                        s -> s.promise(servedAgainWithin(ofSeconds(30))).unhealthy(cycling(4, 8))));
    }
}
