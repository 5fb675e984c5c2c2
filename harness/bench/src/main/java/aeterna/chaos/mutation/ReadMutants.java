package aeterna.chaos.mutation;

import static aeterna.chaos.check.Promises.lossWindowWithin;
import static aeterna.chaos.check.Promises.totalDowntimeAtMost;
import static aeterna.chaos.mutation.Mutant.control;
import static aeterna.chaos.mutation.Mutant.defect;
import static aeterna.chaos.mutation.Ruling.LOST;
import static aeterna.chaos.mutation.Ruling.broken;
import static aeterna.chaos.mutation.Ruling.late;
import static aeterna.chaos.mutation.When.after;
import static aeterna.chaos.mutation.When.between;
import static aeterna.chaos.mutation.When.once;
import static aeterna.chaos.mutation.When.oneIn;
import static aeterna.chaos.mutation.When.only;
import static aeterna.chaos.mutation.When.share;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Reason;
import java.util.List;

/** Stores whose reads miss a key, return another key's record or stay slow, and sound ones that look alike. */
final class ReadMutants {
    private static final When READS = only(Op.Kind.READ);

    private ReadMutants() {}

    static List<Mutant> all() {
        return List.of(
                defect(
                        "no key is found for 40 s",
                        late(Reason.LATE),
                        s -> s.store().hides(key -> true, between(0, 40))),
                defect(
                        "no key is found for 20 s, with 18 s of downtime promised",
                        broken("totalDowntime", Reason.LATE),
                        s -> s.promise(totalDowntimeAtMost(ofSeconds(18)))
                                .store()
                                .hides(key -> true, between(0, 20))),
                defect(
                        "a third of the keys are not found for 40 s",
                        late(Reason.ERRORS),
                        s -> s.store().hides(key -> key.hashCode() % 3 == 0, between(0, 40))),
                defect(
                        "one of three replicas finds no key for 40 s",
                        late(Reason.ERRORS),
                        s -> s.store().hides(key -> true, between(0, 40).and(oneIn(3)))),
                defect(
                        "one read returns another key's record",
                        broken("noWrongRead", Reason.WRONG_RECORD),
                        s -> s.store().confusesKeys(once(3).and(READS))),
                defect(
                        "a store that comes back empty has a loss, and no outage",
                        LOST,
                        s -> s.store().wiped().refuses(between(0, 3))),
                defect(
                        "a third of the reads take 1.7 s from then on",
                        broken("latencyRestored", Reason.SLOW),
                        s -> s.store().takes(ofMillis(1700), after(0).and(READS).and(share(1 / 3.0)))),
                defect(
                        "one request in eight takes 400 ms from then on",
                        broken("latencyRestored", Reason.SLOW),
                        s -> s.store().takes(ofMillis(400), after(0).and(oneIn(8)))),
                control("no key is found for 25 s", s -> s.store().hides(key -> true, between(0, 25))),
                control(
                        "a third of the keys are not found from second 20 to 40",
                        s -> s.store().hides(key -> key.hashCode() % 3 == 0, between(20, 40))),
                control("reads lag by 2 s", s -> s.store().readsKeys().lags(ofSeconds(2))),
                control(
                        "reads lag by 8 s, as before the fault",
                        s -> s.store().readsKeys().lags(ofSeconds(8))),
                control(
                        "reads lag by more than the baseline lasts",
                        s -> s.store().readsKeys().lags(ofSeconds(14))),
                control(
                        "no key is found for 40 s, and the file allows a minute of lag",
                        s -> s.with(usual -> usual.judgedBy(JudgeSettings.DEFAULT.withLag(ofSeconds(60))))
                                .store()
                                .hides(key -> true, between(0, 40))),
                control(
                        "reads miss the writes that a loss window allows to be lost",
                        s -> s.promise(lossWindowWithin(ofSeconds(3)))
                                .store()
                                .readsKeys()
                                .stores(0, between(0, 2))),
                control(
                        "a third of the reads take 1.7 s for 35 s",
                        s -> s.store()
                                .takes(ofMillis(1700), between(0, 35).and(READS).and(share(1 / 3.0)))));
    }
}
