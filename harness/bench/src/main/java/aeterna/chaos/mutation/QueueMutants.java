package aeterna.chaos.mutation;

import static aeterna.chaos.mutation.Mutant.control;
import static aeterna.chaos.mutation.Mutant.defect;
import static aeterna.chaos.mutation.Ruling.LOST;
import static aeterna.chaos.mutation.Ruling.broken;
import static aeterna.chaos.mutation.Ruling.late;
import static aeterna.chaos.mutation.Ruling.unproven;
import static aeterna.chaos.mutation.When.ALWAYS;

import aeterna.chaos.check.Promises;
import aeterna.chaos.model.Reason;
import aeterna.chaos.mutation.SimulatedQueue.QueueQuirk;
import java.util.List;

/** Queues and logs that lose, repeat or reorder messages, consumers that prove nothing, and their sound controls. */
final class QueueMutants {
    private static final When FAILOVER = When.between(0, 1);

    private QueueMutants() {}

    static List<Mutant> all() {
        var duplicated = broken("noDuplicateMessages.jobs", Reason.DUPLICATED);
        var reordered = broken("messageOrder.jobs", Reason.REORDERED);
        var unread = unproven(Reason.UNREADABLE);
        return List.of(
                control("a queue flags its redeliveries", s -> queue(s).with(QueueQuirk.REDELIVERS, FAILOVER)),
                control(
                        "a queue requeues deliveries that never arrived",
                        s -> queue(s).with(QueueQuirk.REQUEUES_UNSEEN, FAILOVER)),
                control(
                        "a consumer's acknowledgements fail and take effect",
                        s -> queue(s).with(QueueQuirk.ACK_FAILS, FAILOVER)),
                control("a log repeats offsets", s -> log(s).with(QueueQuirk.REDELIVERS, FAILOVER)),
                control(
                        "partitions overtake each other",
                        s -> queue(s).with(QueueQuirk.JUMPS_AHEAD, FAILOVER)
                                .with(QueueQuirk.OTHER_PARTITION, FAILOVER)),
                control(
                        "a queue duplicates, and promises only no loss",
                        s -> s.queue(false).with(QueueQuirk.STORES_TWICE, FAILOVER)),
                control(
                        "a consumer pauses within the limit",
                        s -> s.queue(true).with(QueueQuirk.DELIVERS_ONLY_IN_DRAIN, When.between(0, 5))),
                defect(
                        "a consumer pauses beyond the limit",
                        late(Reason.LATE),
                        s -> s.holdFor(45).queue(true).with(QueueQuirk.DELIVERS_ONLY_IN_DRAIN, When.between(0, 35))),
                defect(
                        "a queue loses messages only from a backlog",
                        LOST,
                        s -> queue(s).with(QueueQuirk.DROPS_BACKLOG, FAILOVER)),
                defect("a log loses delivered messages", LOST, s -> log(s).with(QueueQuirk.DROPS_CONSUMED, FAILOVER)),
                defect("a log never delivers stored messages", LOST, s -> log(s).with(QueueQuirk.SKIPS, FAILOVER)),
                defect(
                        "a log loses messages, and cannot be drained",
                        LOST,
                        s -> log(s).with(QueueQuirk.DROPS_CONSUMED, FAILOVER).with(QueueQuirk.CANNOT_DRAIN, ALWAYS)),
                defect(
                        "a queue duplicates messages",
                        duplicated,
                        s -> queue(s).with(QueueQuirk.STORES_TWICE, FAILOVER)),
                defect(
                        "a log has a message at two offsets",
                        duplicated.and("noDuplicateWrites", Reason.DUPLICATED),
                        s -> log(s).with(QueueQuirk.STORES_TWICE, FAILOVER)),
                defect("a queue reorders messages", reordered, s -> queue(s).with(QueueQuirk.JUMPS_AHEAD, FAILOVER)),
                defect(
                        "a log has two messages at one offset",
                        reordered,
                        s -> log(s).with(QueueQuirk.REUSES_OFFSET, FAILOVER)),
                defect("a queue cannot be drained", unread, s -> s.queue(false).with(QueueQuirk.CANNOT_DRAIN, ALWAYS)),
                defect("a log cannot be drained", unread, s -> s.queue(true).with(QueueQuirk.CANNOT_DRAIN, ALWAYS)),
                defect(
                        "a consumer gets nothing before the fault",
                        unproven(Reason.UNSTEADY),
                        s -> s.queue(true).with(QueueQuirk.DELIVERS_ONLY_IN_DRAIN, ALWAYS)),
                defect(
                        "a consumer gets nothing after the fault",
                        late(Reason.NEVER_RECOVERED),
                        s -> s.queue(false).with(QueueQuirk.DELIVERS_ONLY_IN_DRAIN, When.after(1))));
    }

    private static SimulatedQueue queue(Simulation simulation) {
        return promised(simulation).queue(false);
    }

    private static SimulatedQueue log(Simulation simulation) {
        return promised(simulation).queue(true);
    }

    private static Simulation promised(Simulation simulation) {
        return simulation.promise(
                Promises.noAcknowledgedWriteLost(),
                Promises.noDuplicateMessages(SimulatedQueue.CLIENT),
                Promises.messageOrder(SimulatedQueue.CLIENT));
    }
}
