package aeterna.chaos.mutation;

import static aeterna.chaos.check.Promises.lossWindowWithin;
import static aeterna.chaos.check.Promises.neverTwoPrimaries;
import static aeterna.chaos.check.Promises.nothingAcknowledgedDuringFault;
import static aeterna.chaos.check.Promises.restoredExactly;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.mutation.Mutant.control;
import static aeterna.chaos.mutation.Mutant.defect;
import static aeterna.chaos.mutation.Ruling.LOST;
import static aeterna.chaos.mutation.Ruling.broken;
import static aeterna.chaos.mutation.Ruling.unproven;
import static aeterna.chaos.mutation.When.after;
import static aeterna.chaos.mutation.When.between;
import static aeterna.chaos.mutation.When.once;
import static aeterna.chaos.mutation.When.over;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Reason;
import aeterna.chaos.workload.Connector;
import java.util.List;

/** Stacks that lose, duplicate or resurrect writes, or have two leaders. */
final class SafetyMutants {
    private SafetyMutants() {}

    static List<Mutant> all() {
        return List.of(
                defect(
                        "one second of writes is lost",
                        LOST,
                        s -> s.store().refuses(between(1, 5)).stores(0, between(0, 1))),
                defect("a single write is lost", LOST, s -> s.store().stores(0, once(2).and(over(Op.Connection.NEW)))),
                defect("the first writes are lost", LOST, s -> s.store().stores(0, moment -> moment.number() < 6)),
                defect(
                        "writes are lost, and nothing was promised about them",
                        LOST,
                        s -> s.promise(servedAgainWithin(ofSeconds(30))).store().stores(0, between(0, 1))),
                defect("writes are lost, and the witness loses the fault", LOST, s -> {
                    s.hold(Hold.untilServed()).fault().seenAs(Observation.Extent.NOTHING, after(8));
                    s.store().stores(0, between(0, 4));
                }),
                defect("writes are lost, and the fault is never seen", LOST, s -> {
                    s.fault().seenAs(Observation.Extent.NOTHING, When.ALWAYS);
                    s.store().stores(0, between(0, 4));
                }),
                defect("one store loses writes, and another is unreadable", LOST, s -> {
                    s.store().unreadable();
                    s.store("cache").stores(0, between(0, 1));
                }),
                defect(
                        "writes are lost behind a lagging replica",
                        LOST,
                        s -> s.store().lags(ofSeconds(3)).stores(0, between(0, 1))),
                defect(
                        "the store cannot be read back",
                        unproven(Reason.UNREADABLE),
                        s -> s.store().unreadable()),
                defect(
                        "4 s of writes are lost on a busy machine",
                        broken("lossWindow", Reason.DATA_LOST),
                        s -> s.promise(lossWindowWithin(ofSeconds(1)))
                                .busy(0, 60, 1)
                                .store()
                                .stores(0, between(0, 4))),
                defect(
                        "one old write is lost, with a loss window of 1 s",
                        broken("lossWindow", Reason.DATA_LOST),
                        s -> s.promise(lossWindowWithin(ofSeconds(1)))
                                .store()
                                .stores(0, moment -> moment.number() == 3)),
                control("the read-back lags by 20 s", s -> s.store().lags(ofSeconds(20))),
                control(
                        "the read-back lags by 50 s, and repeats an outage of 25 s",
                        s -> s.store().refuses(between(0, 25)).lags(ofSeconds(50))),
                control(
                        "the cache loses writes within its window, and the database none",
                        s -> cacheWithWindow(s).stores(0, between(0, 0.5))),
                defect("the cache has a loss window, and the database loses writes", LOST, s -> {
                    cacheWithWindow(s);
                    s.store().stores(0, between(0, 0.5));
                }),
                defect(
                        "the cache loses more than its own window",
                        broken("lossWindow.cache", Reason.DATA_LOST),
                        s -> cacheWithWindow(s).stores(0, between(0, 3))),
                control(
                        "two failovers lose 0.3 s each, with a loss window of 1 s",
                        s -> twoFailovers(s).stores(0, between(0, 0.3).or(between(39.7, 40)))),
                defect(
                        "the second of two failovers loses 3 s",
                        broken("lossWindow", Reason.DATA_LOST),
                        s -> twoFailovers(s).stores(0, between(0, 0.3).or(between(38, 41)))),
                defect(
                        "writes are also lost between two failovers",
                        broken("lossWindow", Reason.DATA_LOST),
                        s -> twoFailovers(s)
                                .stores(0, between(0, 0.3).or(once(20)).or(between(40, 40.3)))),
                defect(
                        "a proxy repeats writes",
                        broken("noDuplicateWrites", Reason.DUPLICATED),
                        s -> s.store().stores(2, between(0, 1))),
                defect(
                        "refused writes are stored",
                        broken("noRefusedWriteStored", Reason.RESURRECTED),
                        s -> s.store().refuses(between(0, 5)).stores(1, between(0, 1))),
                defect(
                        "acknowledges while isolated from its standbys",
                        broken("noAckDuringFault", Reason.UNSAFE_ACK),
                        s -> s.holdFor(30).promise(nothingAcknowledgedDuringFault())),
                defect(
                        "the old timeline acknowledges again",
                        broken("singlePrimary.db", Reason.SPLIT_BRAIN),
                        s -> s.store()
                                .refuses(between(0, 5))
                                .promoted(between(5, 20).or(after(22)))),
                defect(
                        "old connections stay on the old primary",
                        broken("singlePrimary", Reason.SPLIT_BRAIN),
                        s -> s.promise(neverTwoPrimaries()).store().promoted(after(5).and(over(Op.Connection.NEW)))),
                defect(
                        "two Redis leaders acknowledge",
                        broken("singleLeader", Reason.SPLIT_BRAIN),
                        s -> s.store()
                                .answers(When.ALWAYS, Connector.Answer.ok("db-1", Op.SOLE_LEADER))
                                .answers(
                                        after(5).and(over(Op.Connection.NEW)),
                                        Connector.Answer.ok("db-2", Op.SOLE_LEADER))),
                defect(
                        "the old leader keeps its role after the partition",
                        broken("singleLeader", Reason.SPLIT_BRAIN),
                        s -> s.hold(Hold.untilServed())
                                .role(-1, "db-1", "leader")
                                .role(5, "db-2", "leader")),
                defect(
                        "a restore keeps writes from after its point",
                        broken("exactRestore", Reason.WRONG_RESTORE),
                        SafetyMutants::restoresTooMuch));
    }

    private static SimulatedStore cacheWithWindow(Simulation simulation) {
        simulation.promise(lossWindowWithin(ofSeconds(1), "cache")).store();
        return simulation.store("cache");
    }

    private static SimulatedStore twoFailovers(Simulation simulation) {
        simulation.fault().repeated(2, ofSeconds(40));
        return simulation.promise(lossWindowWithin(ofSeconds(1))).store();
    }

    private static void restoresTooMuch(Simulation simulation) {
        simulation.promise(restoredExactly()).sees(0, at -> simulation.store().restoredAt(at));
    }
}
