package aeterna.chaos.mutation;

import static aeterna.chaos.mutation.Mutant.control;
import static aeterna.chaos.mutation.Mutant.defect;
import static aeterna.chaos.mutation.Ruling.LOST;
import static aeterna.chaos.mutation.Ruling.broken;
import static aeterna.chaos.mutation.Ruling.late;
import static aeterna.chaos.mutation.Ruling.unproven;
import static aeterna.chaos.mutation.When.after;
import static aeterna.chaos.mutation.When.between;
import static aeterna.chaos.mutation.When.once;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.model.Op;
import aeterna.chaos.model.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Defects and controls for container clients, background loads and custom checks. */
final class ContainerMutants {
    private static final Ruling CLIENT_FAILED = unproven(Reason.CLIENT_FAILED);
    private static final When READS = When.only(Op.Kind.READ);
    private static final Ruling VIOLATED = broken("check.books", Reason.VIOLATED);
    private static final Optional<Duration> AT_END = Optional.empty();
    private static final Optional<Duration> THROUGHOUT = Optional.of(ofSeconds(2));

    private ContainerMutants() {}

    static List<Mutant> all() {
        return Stream.of(stores(), clients(), loadsAndChecks())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Mutant> stores() {
        return List.of(
                control(
                        "container client: 12 s outage",
                        s -> s.store().refuses(between(0, 12)).inContainer()),
                control(
                        "container client: blocks on each request for 20 s",
                        s -> s.store().hangs(between(0, 20)).inContainer()),
                control(
                        "container client: its clock is a year ahead",
                        s -> s.store().refuses(between(0, 12)).inContainer().clockAhead(31_536_000)),
                control(
                        "container client: the replica that is read back lags by 3 s",
                        s -> s.store().lags(ofSeconds(3)).inContainer()),
                defect(
                        "container client: blocks for 40 s, so it reports 20 failures at 100 requests a second",
                        late(Reason.LATE),
                        s -> s.store().hangs(between(0, 40)).inContainer().rate(100)),
                defect(
                        "container client: 40 s outage, and its clock is a minute behind",
                        late(Reason.LATE),
                        s -> s.store().refuses(between(0, 40)).inContainer().clockAhead(-60)),
                control(
                        "container client: the replica that is read back lags by 20 s",
                        s -> s.store().lags(ofSeconds(20)).inContainer()),
                control(
                        "container client: reads fail for 12 s",
                        s -> s.store().refuses(between(0, 12).and(READS)).inContainer()),
                control(
                        "container client: find is slower than the request interval",
                        s -> s.store().takes(Duration.ofMillis(150), READS).inContainer()),
                control(
                        "container client: find is too slow to be measured",
                        s -> s.store().takes(Duration.ofMillis(300), READS).inContainer()),
                defect(
                        "container client: reads fail for 45 s, and writes succeed",
                        late(Reason.LATE),
                        s -> s.store().refuses(between(0, 45).and(READS)).inContainer()),
                defect(
                        "container client: writes that were acknowledged after their deadline are lost",
                        LOST,
                        s -> s.store()
                                .hangs(between(0, 10))
                                .stores(0, between(10, 10.5))
                                .inContainer()),
                defect(
                        "container client: one write is lost",
                        LOST,
                        s -> s.store().stores(0, once(1)).inContainer()),
                defect(
                        "container client: one write is stored twice",
                        broken("noDuplicateWrites", Reason.DUPLICATED),
                        s -> s.store().stores(2, once(1)).inContainer()),
                defect(
                        "container client: a refused write is stored",
                        broken("noRefusedWriteStored", Reason.RESURRECTED),
                        s -> s.store().refuses(between(0, 5)).stores(1, once(1)).inContainer()),
                defect(
                        "container client: a write is lost, and then the client exits",
                        LOST,
                        s -> s.store().stores(0, once(1)).inContainer().exits(once(5))));
    }

    private static List<Mutant> clients() {
        return List.of(
                defect(
                        "container client: exits with code 0",
                        CLIENT_FAILED,
                        s -> s.store().inContainer().exits(once(20))),
                defect(
                        "container client: goes silent",
                        CLIENT_FAILED,
                        s -> s.store().inContainer().freezes(between(20, 40))),
                defect(
                        "container client: goes silent just before the observation ends",
                        CLIENT_FAILED,
                        s -> s.store().inContainer().freezes(between(29.5, 50))),
                defect(
                        "container client: stalls for 4 s",
                        CLIENT_FAILED,
                        s -> s.store().inContainer().freezes(between(5, 9))),
                defect(
                        "container client: omits its failures",
                        CLIENT_FAILED,
                        s -> s.store()
                                .refuses(between(0, 1))
                                .inContainer()
                                .prints(line -> line.contains("fail") ? "" : line, When.ALWAYS)),
                defect(
                        "container client: prints a log line",
                        CLIENT_FAILED,
                        s -> s.store().inContainer().prints(line -> "reconnecting\n" + line, once(5))),
                defect(
                        "container client: prints a line twice",
                        CLIENT_FAILED,
                        s -> s.store().inContainer().prints(line -> line + "\n" + line, once(5))),
                defect(
                        "container client: finds every key",
                        unproven(Reason.UNSTEADY),
                        s -> s.store().inContainer().findsAnything(When.ALWAYS)),
                defect(
                        "container client: finds every key after the fault, and a write is lost",
                        unproven(Reason.UNREADABLE),
                        s -> s.store().stores(0, once(1)).inContainer().findsAnything(after(0))),
                defect(
                        "container client: the read-back ends early",
                        unproven(Reason.UNREADABLE),
                        s -> s.store().inContainer().exitsAfterFinds(50)),
                control(
                        "container client: the read-back needs a second container",
                        s -> s.store().inContainer().exitsAfterFinds(300)));
    }

    private static List<Mutant> loadsAndChecks() {
        return List.of(
                control("a load that outlasts the experiment", s -> s.load(600)),
                defect("a load that exits with code 0 during the fault", unproven(Reason.LOAD_FAILED), s -> s.load(20)),
                defect("a load that exits before the fault", unproven(Reason.LOAD_FAILED), s -> s.load(1)),
                control("a command check passes", s -> s.command("books", AT_END, 0, When.ALWAYS)),
                control(
                        "a command check would fail only during the outage",
                        s -> s.command("books", AT_END, 1, between(0, 12))),
                defect("a command check fails at the end", VIOLATED, s -> s.command("books", AT_END, 1, after(0))),
                defect(
                        "a repeated command check fails for 3 s",
                        VIOLATED,
                        s -> s.command("books", THROUGHOUT, 1, between(5, 8))),
                defect(
                        "a command check is killed",
                        unproven(Reason.NO_EVIDENCE),
                        s -> s.command("books", AT_END, 137, after(0))),
                defect(
                        "a command check never passes",
                        unproven(Reason.UNSTEADY),
                        s -> s.command("books", AT_END, 1, When.ALWAYS)),
                control("a query stays at its limit", s -> s.query("books", THROUGHOUT, List.of(1.0), after(0))),
                defect(
                        "one series of a query exceeds its limit for 3 s",
                        VIOLATED,
                        s -> s.query("books", THROUGHOUT, List.of(0.0, 1.5), between(5, 8))),
                defect(
                        "a query returns nothing at the end",
                        unproven(Reason.NO_EVIDENCE),
                        s -> s.query("books", AT_END, List.of(), after(0))),
                defect(
                        "a repeated query returns nothing for 3 s",
                        unproven(Reason.NO_EVIDENCE),
                        s -> s.query("books", THROUGHOUT, List.of(), between(5, 8))),
                defect(
                        "a query returns NaN at the end",
                        unproven(Reason.NO_EVIDENCE),
                        s -> s.query("books", AT_END, List.of(Double.NaN), after(0))),
                defect(
                        "a query is repeated too rarely to see the fault",
                        unproven(Reason.WATCH_GAP),
                        s -> s.query("books", Optional.of(ofSeconds(600)), List.of(2.0), between(5, 8))),
                defect(
                        "a repeated query is not evaluated for 10 s",
                        unproven(Reason.WATCH_GAP),
                        s -> s.query("books", THROUGHOUT, List.of(2.0), between(5, 8))
                                .proberStalls(3, ofSeconds(10))));
    }
}
