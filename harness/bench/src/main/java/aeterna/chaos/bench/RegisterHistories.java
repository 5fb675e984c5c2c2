package aeterna.chaos.bench;

import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyFunction;
import aeterna.chaos.model.KeyOp.KeyOutcome;
import aeterna.chaos.model.KeyOp.KeyWorkload;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Generates seeded histories of one register. Two in three come from a store that now and then serves or falls back to a recent value.
 * Concurrency hides some of those defects, so only a search can tell whether such a history is legal.
 */
public final class RegisterHistories {
    private final SplittableRandom random;
    /** The number of different values; 0 if each write has its own. */
    private final int range;

    private final double defects;
    /** The values that the register has had. */
    private final List<Long> values = new ArrayList<>(List.of(KeyOp.ABSENT));

    private long unique;

    private RegisterHistories(SplittableRandom random, int size) {
        this.random = random;
        range = random.nextBoolean() ? 0 : random.nextInt(2, 6);
        defects = random.nextInt(3) == 0 ? 0 : Math.min(0.5, 6.0 / size);
    }

    /** An operation before its result is known, and the moment at which the store executes it. */
    private record PlannedOp(int process, long sent, long ended, long effect, boolean unknown) {}

    /** A history with up to that many operations, processes and unknown outcomes. */
    public static List<KeyOp> generate(long seed, int operations, int processes, int unknowns) {
        var random = new SplittableRandom(seed);
        var size = random.nextInt(Math.max(1, operations / 10), operations + 1);
        var free = new long[random.nextInt(1, processes + 1)];
        var unknownLeft = random.nextInt(unknowns + 1);
        var planned = new ArrayList<PlannedOp>();
        for (var index = 0; index < size; index++) {
            var process = index % free.length;
            // Small numbers make operations touch, and a few slow ones overlap many others.
            var sent = free[process] + random.nextInt(6);
            var ended = sent + random.nextInt(random.nextInt(20) == 0 ? 40 : 10);
            var unknown = random.nextInt(size - index) < unknownLeft;
            unknownLeft -= unknown ? 1 : 0;
            planned.add(
                    new PlannedOp(process, sent, ended, random.nextLong(sent, ended + (unknown ? 60 : 1)), unknown));
            free[process] = ended;
        }
        planned.sort(Comparator.comparingLong(PlannedOp::effect));
        var store = new RegisterHistories(random, size);
        var history = new ArrayList<KeyOp>();
        planned.forEach(op -> history.add(store.execute(op)));
        // The order of execution would give the answer away.
        history.sort(Comparator.comparingLong(KeyOp::ended).thenComparingInt(KeyOp::process));
        return history;
    }

    private KeyOp execute(PlannedOp op) {
        var function =
                List.of(KeyFunction.READ, KeyFunction.WRITE, KeyFunction.CAS).get(random.nextInt(3));
        var defect = random.nextDouble() < defects;
        var found = defect ? recent() : values.getLast();
        var expected = function == KeyFunction.CAS ? recent() : 0;
        var value = function == KeyFunction.READ ? found : range == 0 ? ++unique : random.nextInt(range) + 1;
        var matches = function != KeyFunction.CAS || expected == found;
        var refused = !op.unknown() && random.nextInt(25) == 0;
        var dropped = op.unknown() ? random.nextBoolean() : refused != (defect && random.nextInt(3) == 0);
        if (function != KeyFunction.READ && matches && !dropped) {
            values.add(value);
        }
        var outcome = op.unknown()
                ? KeyOutcome.UNKNOWN
                : refused ? KeyOutcome.FAIL : matches ? KeyOutcome.OK : KeyOutcome.MISMATCH;
        return new KeyOp(
                "db",
                KeyWorkload.REGISTER,
                op.process(),
                "k",
                function,
                expected,
                value,
                op.sent(),
                op.ended(),
                outcome,
                "");
    }

    private long recent() {
        return values.get(values.size() - 1 - random.nextInt(Math.min(3, values.size())));
    }
}
