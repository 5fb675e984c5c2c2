package aeterna.chaos.consistency.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.IsolationLevel;
import aeterna.chaos.model.MicroOp;
import aeterna.chaos.model.Op.Outcome;
import aeterna.chaos.model.SqlIsolation;
import aeterna.chaos.model.Transaction;
import aeterna.chaos.model.Transaction.TransactionRole;
import aeterna.chaos.model.Transaction.TransactionWorkload;
import aeterna.chaos.model.TransactionProof;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListAppendCheckTest {
    private static final int KEYS = 3;

    private static Transaction transaction(List<MicroOp> ops, TransactionRole role, Outcome outcome) {
        return new Transaction(
                "db", TransactionWorkload.LIST_APPEND, SqlIsolation.SERIALIZABLE, "k", 1, role, ops, 0, 1, outcome);
    }

    /** {@code x+1} appends and {@code x=12} reads. The words {@code aborted}, {@code unknown} and {@code final} mark a transaction. */
    private static List<Transaction> parse(String history) {
        return Stream.of(history.split("; "))
                .map(text -> transaction(
                        Stream.of(text.split(" ", -1))
                                .filter(word -> word.matches(".[+=].*"))
                                .map(ListAppendCheckTest::op)
                                .toList(),
                        text.contains("final") ? TransactionRole.FINAL_READ : TransactionRole.CONCURRENT,
                        text.contains("aborted")
                                ? Outcome.FAIL
                                : text.contains("unknown") ? Outcome.UNKNOWN : Outcome.OK))
                .toList();
    }

    private static MicroOp op(String word) {
        var values = word.chars().skip(2).mapToObj(digit -> (long) digit - '0').toList();
        return word.charAt(1) == '+'
                ? MicroOp.append(word.charAt(0) - 'x', values.get(0))
                : MicroOp.read(word.charAt(0) - 'x', values);
    }

    @ParameterizedTest
    @CsvSource({
        "x=7, UNWRITTEN_VALUE, READ_COMMITTED, 1",
        "aborted x+1; x=1, G1A, READ_COMMITTED, 2",
        "x+1; x=11, DUPLICATE_APPEND, READ_COMMITTED, 1",
        "x+1; x+2; final x=2, LOST_APPEND, READ_COMMITTED, 2",
        "unknown x+1 y+1; y=1; final x= y=1, LOST_APPEND, READ_COMMITTED, 3",
        "x+1 x=, INTERNAL, READ_COMMITTED, 1",
        "x=1 x+1, INTERNAL, READ_COMMITTED, 1",
        "x+1 x+2; x=2, INTERNAL, READ_COMMITTED, 2",
        "x+1 x+2; x=1, G1B, READ_COMMITTED, 2",
        "x+1; x+2; x=1; x=2, INCOMPATIBLE_ORDER, READ_COMMITTED, 2",
        "x+1 y+1; x+2 y+2; x=12 y=21, G0, READ_COMMITTED, 3",
        "x+1 y=1; y+1 x=1, G1C, READ_COMMITTED, 2",
        "unknown x+1 y+1; x=1 y=, G_SINGLE, SNAPSHOT_ISOLATION, 2",
        "x= x+1; x= x+2, G_SINGLE, SNAPSHOT_ISOLATION, 2",
        "x+1; y+1; x=1 y=; x= y=1, G_NONADJACENT, SNAPSHOT_ISOLATION, 4",
        "x= y+1; y= x+1; z+1; final x=1 y=1 z=1, G2, SERIALIZABLE, 2"
    })
    void anAnomalyIsForbiddenFromItsLevelOn(String history, AnomalyType type, IsolationLevel weakest, int proofSize) {
        for (var level : IsolationLevel.values()) {
            assertThat(ListAppendCheck.of(parse(history), level, true)
                            .anomaly()
                            .map(found -> found.type() + " "
                                    + found.proof().transactions().size()))
                    .isEqualTo(level.compareTo(weakest) < 0 ? Optional.empty() : Optional.of(type + " " + proofSize));
        }
    }

    @Test
    void anUnknownTransactionMayCommitBetweenTwoFinalReads() {
        assertThat(ListAppendCheck.of(parse("unknown x+1 y+1; final x=; final y=1"), IsolationLevel.SERIALIZABLE, true)
                        .anomaly())
                .isEmpty();
    }

    @Test
    void aHistoryThatWasCutShortMayLackAWriter() {
        assertThat(ListAppendCheck.of(parse("x+1; x+3; x=12; x=123"), IsolationLevel.SERIALIZABLE, false)
                        .anomaly())
                .isEmpty();
    }

    @Test
    void aHistoryPastALimitIsUndecidedUnlessASingleKeyShowsAnAnomaly() {
        var dense = new ArrayList<>(Collections.nCopies(
                ListAppendCheck.MAX_DEPENDENCIES / 1000, parse("x=").get(0)));
        LongStream.rangeClosed(0, 1000)
                .forEach(value -> dense.add(
                        transaction(List.of(MicroOp.append(0, value)), TransactionRole.CONCURRENT, Outcome.OK)));
        var lengthy = new ArrayList<>(Collections.nCopies(
                ListAppendCheck.MAX_TRANSACTIONS + 1, parse("x=").get(0)));
        for (var history : List.of(dense, lengthy)) {
            assertThat(ListAppendCheck.of(history, IsolationLevel.SERIALIZABLE, true)
                            .tooLarge())
                    .isTrue();
            history.addAll(parse("y+1; final y="));
            assertThat(ListAppendCheck.of(history, IsolationLevel.SERIALIZABLE, true)
                            .anomaly())
                    .isPresent();
        }
    }

    @Test
    void agreesWithASearchOfAllCommitOrders() {
        var types = EnumSet.noneOf(AnomalyType.class);
        var legal = 0;
        var random = new Random(1);
        for (var round = 0; round < 5000; round++) {
            var history = round % 5 == 0 ? independentWrites(random) : randomHistory(random);
            if (mayCommitDuringFinalRead(history)) {
                continue;
            }
            var cutShort = history.stream()
                    .filter(each -> !each.finalRead() && random.nextInt(5) > 0)
                    .toList();
            for (var level : IsolationLevel.values()) {
                var found = ListAppendCheck.of(history, level, true).anomaly();
                assertThat(found.isEmpty())
                        .as(() -> level + " " + new TransactionProof(history, List.of()).lines())
                        .isEqualTo(new ExecutionOracle(level).allows(history));
                if (found.isEmpty()) {
                    legal++;
                    assertThat(ListAppendCheck.of(cutShort, level, false).anomaly())
                            .isEmpty();
                } else {
                    types.add(found.get().type());
                }
            }
        }
        assertThat(legal).isBetween(3000, 12_000);
        assertThat(EnumSet.complementOf(types)).containsExactly(AnomalyType.WRONG_TOTAL);
    }

    /** The oracle's final read is atomic. At READ COMMITTED, a real one may see part of a transaction that commits just then. */
    private static boolean mayCommitDuringFinalRead(List<Transaction> history) {
        var last = history.size() - 1;
        return history.stream()
                .filter(each -> each.outcome() == Outcome.UNKNOWN)
                .anyMatch(unknown -> !seen(unknown, history.subList(0, last)).contains(true)
                        && seen(unknown, List.of(history.get(last))).size() == 2);
    }

    /** Whether the readers saw each of the writer's appends. */
    private static Set<Boolean> seen(Transaction writer, List<Transaction> readers) {
        var values = readers.stream()
                .flatMap(each -> each.committedReads().stream())
                .flatMap(read -> read.result().stream())
                .toList();
        return writer.ops().stream()
                .filter(op -> !op.reads())
                .map(op -> values.contains(op.value()))
                .collect(Collectors.toSet());
    }

    /** A serial execution in which some reads come from other states, and a few lists and outcomes are wrong. */
    private static List<Transaction> randomHistory(Random random) {
        var planned = new ArrayList<List<MicroOp>>();
        var states = new ArrayList<Map<Integer, List<Long>>>(List.of(Map.of()));
        var outcomes = new ArrayList<Outcome>();
        for (var count = 2 + random.nextInt(4); count > 0; count--) {
            var ops = LongStream.rangeClosed(10L * count, 10L * count + random.nextInt(3))
                    .mapToObj(value -> random.nextBoolean()
                            ? MicroOp.read(random.nextInt(KEYS))
                            : MicroOp.append(random.nextInt(KEYS), value))
                    .toList();
            var applied = random.nextInt(12) > 0;
            var truthful = random.nextInt(50) > 0;
            outcomes.add(random.nextInt(10) == 0 ? Outcome.UNKNOWN : applied == truthful ? Outcome.OK : Outcome.FAIL);
            states.add(ExecutionOracle.apply(states.get(planned.size()), applied ? ops : List.of()));
            planned.add(ops);
        }
        var history = new ArrayList<Transaction>();
        for (var index = 0; index < planned.size(); index++) {
            var ops = new ArrayList<MicroOp>();
            for (var op : planned.get(index)) {
                var source = random.nextInt(3) == 0
                        ? index
                        : random.nextInt(random.nextInt(4) == 0 ? states.size() : index + 1);
                ops.add(op.reads() ? read(ExecutionOracle.apply(states.get(source), ops), op.key(), random) : op);
            }
            history.add(transaction(ops, TransactionRole.CONCURRENT, outcomes.get(index)));
        }
        var finalReads = IntStream.range(0, KEYS)
                .mapToObj(key -> read(states.get(planned.size()), key, random))
                .toList();
        history.add(transaction(finalReads, TransactionRole.FINAL_READ, Outcome.OK));
        return history;
    }

    /** One writer for each key, and readers that see any of them. Other random histories rarely have a long fork. */
    private static List<Transaction> independentWrites(Random random) {
        var history = new ArrayList<String>(List.of("x+1", "y+2", "z+3", "", ""));
        history.replaceAll(own -> own
                + Stream.of(" x=1", " y=2", " z=3")
                        .filter(read -> own.isEmpty() || random.nextInt(6) == 0)
                        .map(read -> read.substring(0, 3 + random.nextInt(2)))
                        .collect(Collectors.joining()));
        return parse(String.join("; ", history) + "; final x=1 y=2 z=3");
    }

    private static MicroOp read(Map<Integer, List<Long>> state, int key, Random random) {
        var values = new ArrayList<>(state.getOrDefault(key, List.of()));
        switch (values.isEmpty() ? -1 : random.nextInt(100)) {
            case 0 -> values.add(99L);
            case 1 -> values.add(values.get(0));
            case 2, 3 -> values.remove(random.nextInt(values.size()));
            case 4, 5, 6, 7, 8, 9 -> Collections.shuffle(values, random);
            default -> {}
        }
        return MicroOp.read(key, values);
    }
}
