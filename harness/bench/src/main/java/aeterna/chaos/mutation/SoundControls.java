package aeterna.chaos.mutation;

import static aeterna.chaos.check.Promises.aStandbyIsPromoted;
import static aeterna.chaos.check.Promises.atMostOneLeader;
import static aeterna.chaos.check.Promises.disconnectsAtMost;
import static aeterna.chaos.check.Promises.errorRateAtMost;
import static aeterna.chaos.check.Promises.latencyAtMost;
import static aeterna.chaos.check.Promises.lossWindowWithin;
import static aeterna.chaos.check.Promises.neverTwoPrimaries;
import static aeterna.chaos.check.Promises.noDuplicateWrites;
import static aeterna.chaos.check.Promises.noRefusedWriteStored;
import static aeterna.chaos.check.Promises.nothingAcknowledgedDuringFault;
import static aeterna.chaos.check.Promises.servedAfterHealingWithin;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.check.Promises.totalDowntimeAtMost;
import static aeterna.chaos.check.Promises.writesMeetTheFault;
import static aeterna.chaos.mutation.Mutant.control;
import static aeterna.chaos.mutation.When.after;
import static aeterna.chaos.mutation.When.afterRemoval;
import static aeterna.chaos.mutation.When.between;
import static aeterna.chaos.mutation.When.cycling;
import static aeterna.chaos.mutation.When.once;
import static aeterna.chaos.mutation.When.oneIn;
import static aeterna.chaos.mutation.When.over;
import static aeterna.chaos.mutation.When.untilRemoval;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.check.LatencyPeriod;
import aeterna.chaos.model.Disconnect;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Op;
import aeterna.chaos.workload.Connector;
import java.util.List;

/** Sound stacks with the noise of real ones. Each must be HELD. */
final class SoundControls {
    private SoundControls() {}

    static List<Mutant> all() {
        return List.of(
                control("no outage", s -> {}),
                control(
                        "a stream is closed once, as allowed",
                        s -> s.promise(disconnectsAtMost("db", 1))
                                .store()
                                .disconnects(Disconnect.CLOSED, When.once(2))),
                control("12 s outage", s -> s.store().refuses(between(0, 12))),
                control("29 s outage", s -> s.store().refuses(between(0, 29))),
                control("20 s of timeouts", s -> s.store().hangs(between(0, 20))),
                control("a 10 s outage that begins at second 25", s -> s.store().refuses(between(25, 35))),
                control(
                        "two outages within the limit",
                        s -> s.store().refuses(between(0, 8).or(between(14, 22)))),
                control("one stray error", s -> s.store().refuses(once(20))),
                control(
                        "one stray error just after a 29 s outage",
                        s -> s.store().refuses(between(0, 29).or(once(30.5)))),
                control(
                        "one stray timeout 10 s after a 25 s outage",
                        s -> s.store().refuses(between(0, 25)).hangs(once(35))),
                control("one stray error in the baseline", s -> s.store().refuses(moment -> moment.number() == 50)),
                control(
                        "random errors of 0.5 %, and a 10 s failover",
                        s -> s.holdFor(45).store().refuses(When.share(0.005).or(between(0, 10)))),
                control(
                        "two errors in the eighth minute",
                        s -> s.holdFor(520).store().refuses(between(0, 10).or(between(480, 480.2)))),
                control("one stray error before a late failover", s -> s.store().refuses(once(1).or(between(28, 33)))),
                control(
                        "a 0.2 s outage a second before the fault is removed",
                        s -> s.holdFor(45).store().askedEvery(ofMillis(50)).refuses(between(44, 44.2))),
                control(
                        "15 s of timeouts, at five requests a second that take 100 ms",
                        s -> s.store()
                                .askedEvery(ofMillis(200))
                                .takes(ofMillis(100), When.ALWAYS)
                                .hangs(between(0, 15))),
                control("answers take 400 ms until second 27", s -> s.store().takes(ofMillis(400), between(0, 27))),
                control(
                        "answers take 150 ms from then on, at ten requests a second",
                        s -> s.store().takes(ofMillis(150), after(0))),
                control(
                        "an outage whose requests time out after the observation would have ended",
                        s -> s.hold(Hold.untilServed())
                                .store()
                                .awaitedFor(ofSeconds(30), ofSeconds(30))
                                .hangs(between(20, 26).or(afterRemoval(20, 26)))),
                control("always fails one request in 200", s -> s.store().refuses(oneIn(200))),
                control(
                        "one request a second, and a 10 s outage",
                        s -> s.store().askedEvery(ofSeconds(1)).refuses(between(0, 10))),
                control(
                        "always takes 3 s to answer",
                        s -> s.store()
                                .awaitedFor(ofSeconds(5), ofSeconds(5))
                                .takes(ofSeconds(3), When.ALWAYS)
                                .refuses(between(0, 10))),
                control(
                        "always takes 1.3 s, at 20 requests a second",
                        s -> s.store().askedEvery(ofMillis(50)).takes(ofMillis(1300), When.ALWAYS)),
                control(
                        "slow for 10 s while its cache fills",
                        s -> s.store().refuses(between(0, 5)).takes(ofMillis(900), between(5, 15))),
                control("twenty times slower, by 57 ms", s -> s.store().takes(ofMillis(60), after(0))),
                control(
                        "a pause of 1.5 s long after a 20 s outage",
                        s -> s.store().refuses(between(0, 20)).takes(ofMillis(1500), between(32, 32.3))),
                control(
                        "the replica that is read back lags by 3 s",
                        s -> s.store().lags(ofSeconds(3))),
                control(
                        "writes that timed out are stored",
                        s -> s.store().hangs(between(0, 5)).stores(1, between(0, 2))),
                control(
                        "duplicates, in a store that declares them",
                        s -> s.with(usual -> usual.waive("noDuplicateWrites"))
                                .store()
                                .stores(2, between(0, 1))),
                control(
                        "half a second of writes is lost, with a loss window of 1 s",
                        s -> s.promise(lossWindowWithin(ofSeconds(1))).store().stores(0, between(0, 0.5))),
                control(
                        "the load generator stalls for 3 s",
                        s -> s.proberStalls(15, ofSeconds(3)).store().refuses(between(0, 5))),
                control(
                        "the fault misses once, and takes effect when repeated",
                        s -> s.fault().seenAs(Observation.Extent.NOTHING, moment -> s.attempt() == 1)),
                control(
                        "in time on a starved machine",
                        s -> s.busy(0, 40, 1).store().refuses(between(0, 20))),
                control(
                        "20 s at the fault and 20 s at its removal",
                        s -> s.hold(Hold.untilServed())
                                .store()
                                .refuses(between(0, 20).or(afterRemoval(0, 20)))),
                control("three kills of 20 s each", s -> {
                    s.fault().repeated(3, ofSeconds(40));
                    s.store().refuses(cycling(20, 20).and(between(0, 120)));
                }),
                control(
                        "refuses writes while isolated",
                        s -> s.holdFor(30)
                                .promise(
                                        nothingAcknowledgedDuringFault(),
                                        writesMeetTheFault(),
                                        servedAfterHealingWithin(ofSeconds(30)))
                                .store()
                                .hangs(untilRemoval().or(afterRemoval(0, 5)))),
                control(
                        "a clean promotion",
                        s -> s.promise(
                                        aStandbyIsPromoted(),
                                        neverTwoPrimaries(),
                                        noDuplicateWrites(),
                                        noRefusedWriteStored())
                                .store()
                                .refuses(between(0, 15))
                                .promoted(after(15))),
                control(
                        "a frozen leader keeps its label until it is thawed",
                        s -> s.hold(Hold.untilServed())
                                .promise(servedAgainWithin(ofSeconds(30)), atMostOneLeader())
                                .role(-1, "db-1", "leader")
                                .role(5, "db-2", "leader")
                                .role(33, "db-1", "follower")),
                control(
                        "a Redis leader hands over",
                        s -> s.store()
                                .answers(When.ALWAYS, Connector.Answer.ok("db-1", Op.SOLE_LEADER))
                                .answers(
                                        after(5).and(over(Op.Connection.NEW)).or(after(6)),
                                        Connector.Answer.ok("db-2", Op.SOLE_LEADER))),
                control(
                        "one failed health check",
                        s -> s.unhealthy(between(0, 10).or(between(25, 26)))),
                control(
                        "within every objective",
                        s -> s.promise(
                                        totalDowntimeAtMost(ofSeconds(3)),
                                        errorRateAtMost(0.2),
                                        latencyAtMost(99, ofMillis(100), LatencyPeriod.DURING))
                                .store()
                                .refuses(between(0, 2))));
    }
}
