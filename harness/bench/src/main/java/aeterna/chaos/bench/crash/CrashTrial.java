package aeterna.chaos.bench.crash;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * One process to kill during a fault.
 *
 * @param number from 1
 * @param delay the time from the start of the injection to the kill
 */
public record CrashTrial(int number, String fault, CrashTarget way, Duration delay) {
    /** Spans the injection (up to 4 s on a busy host), the {@link CrashBench#HOLD} and the rollback (up to 2 s). */
    static final Duration LATEST = CrashBench.HOLD.plusSeconds(6);

    /** Cycles through the faults in random order and the kill methods in turn, with uniformly random delays. */
    static List<CrashTrial> plan(int trials, List<String> faults, List<CrashTarget> ways, long seed) {
        var random = new Random(seed);
        var plan = new ArrayList<CrashTrial>();
        var order = new ArrayList<String>();
        while (plan.size() < trials) {
            if (order.isEmpty()) {
                order.addAll(faults);
                Collections.shuffle(order, random);
            }
            plan.add(new CrashTrial(
                    plan.size() + 1,
                    order.removeLast(),
                    ways.get(plan.size() % ways.size()),
                    Duration.ofMillis(random.nextLong(LATEST.toMillis()))));
        }
        return plan;
    }
}
