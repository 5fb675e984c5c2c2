package aeterna.chaos.mutation;

import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.model.Op;
import aeterna.chaos.time.Timekeeper;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

/** A container client of a simulated store. It handles one request at a time, and misbehaves as it is told. */
public final class SimulatedContainerClient implements UserProgram {
    private static final When NEVER = moment -> false;

    private final SimulatedStore store;
    private final SimulatedFault fault;
    private final Timekeeper time;
    private final SplittableRandom random = new SplittableRandom(1);
    private int rate = 10;
    private int instances;
    private long clockOffset;
    private When exits = NEVER;
    private When freezes = NEVER;
    private When garbles = NEVER;
    private UnaryOperator<String> garbled = UnaryOperator.identity();
    private When findsAnything = NEVER;
    private int findsBeforeExit = Integer.MAX_VALUE;

    SimulatedContainerClient(SimulatedStore store, SimulatedFault fault, Timekeeper time) {
        this.store = store;
        this.fault = fault;
        this.time = time;
    }

    int rate() {
        return rate;
    }

    public SimulatedContainerClient rate(int perSecond) {
        rate = perSecond;
        return this;
    }

    public SimulatedContainerClient clockAhead(long seconds) {
        clockOffset = seconds;
        return this;
    }

    /** Exits with code 0. */
    public SimulatedContainerClient exits(When when) {
        exits = when;
        return this;
    }

    /** Starts no operation. */
    public SimulatedContainerClient freezes(When when) {
        freezes = when;
        return this;
    }

    /** Prints something else in place of a line. */
    public SimulatedContainerClient prints(UnaryOperator<String> instead, When when) {
        garbled = instead;
        garbles = when;
        return this;
    }

    public SimulatedContainerClient findsAnything(When when) {
        findsAnything = when;
        return this;
    }

    /** Each instance of the read-back exits with code 0 after it has answered that many finds. */
    public SimulatedContainerClient exitsAfterFinds(int finds) {
        findsBeforeExit = finds;
        return this;
    }

    @Override
    public RunningProgram start(ProgramListener listener) {
        return new SimulatedInstance(listener);
    }

    private final class SimulatedInstance extends SimulatedProgram {
        private static final Duration FROZEN_POLL = Duration.ofMillis(10);

        /** The first two instances are the writer and the reader. */
        private final boolean readsBack = ++instances > 2;

        private long operations;
        private int finds;

        SimulatedInstance(ProgramListener listener) {
            super(listener, SimulatedContainerClient.this.time, true, Duration.ZERO);
        }

        @Override
        protected void operate(String[] request, long began) {
            var kind = request[0].equals("write") ? Op.Kind.WRITE : Op.Kind.READ;
            var moment = fault.moment(operations, Op.Connection.REUSED, kind, random.nextDouble());
            if (exits.test(moment) || (readsBack && finds == findsBeforeExit)) {
                exit(0);
            } else if (freezes.test(moment)) {
                startAfter(FROZEN_POLL, request);
            } else {
                operations++;
                answer(request, moment);
            }
        }

        private void answer(String[] request, When.SimulatedMoment moment) {
            var key = request[1];
            var start = time.nanos();
            if (request[0].equals("find")) {
                finds++;
                var copies = findsAnything.test(moment) ? 1 : store.copies(key);
                var result = store.readable() ? "\"ok\", \"copies\": " + copies : "\"fail\"";
                var _ = store.send(key, moment)
                        .thenAccept(answer ->
                                print(key, start, answer.outcome() == Op.Outcome.OK ? result : "\"fail\"", moment));
            } else {
                var _ = store.send(key, moment).thenAccept(answer -> {
                    var result = "\"" + answer.outcome().name().toLowerCase(Locale.ROOT) + "\"";
                    print(key, start, result, moment);
                });
            }
        }

        private void print(String key, long start, String result, When.SimulatedMoment moment) {
            var line = "{\"key\": \"" + key + "\", \"start\": " + seconds(start) + ", \"end\": " + seconds(time.nanos())
                    + ", \"outcome\": " + result + "}";
            finish(garbles.test(moment) ? garbled.apply(line) : line);
        }

        private String seconds(long nanos) {
            return BigDecimal.valueOf(nanos, 9)
                    .add(BigDecimal.valueOf(clockOffset))
                    .toPlainString();
        }
    }
}
