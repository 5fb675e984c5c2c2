package aeterna.chaos.workload;

import aeterna.chaos.client.RegisterReply;
import aeterna.chaos.client.RegisterRequest;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyWorkload;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.Workload.Running;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Processes that overwrite and delete keys, for the promise {@code noRevertedWrites}. One changes keys that it created earlier, and the
 * others contend for one key. Each key is soon left alone, because another write would hide what the store lost.
 *
 * @param interval how often each process sends an operation
 */
public record Overwrites(RegisterClient client, Duration interval) implements Workload {

    private static final int CONTENDERS = 3;
    private static final int OPERATIONS_PER_HOT_KEY = 4 * CONTENDERS;
    private static final int MOST_WAITING_KEYS = 64;

    /** Each key costs a final read. */
    private static final Duration SHORTEST_INTERVAL = Duration.ofMillis(200);

    @Override
    public Running start(Timekeeper time, Recorder recorder) {
        var written = new OverwrittenKeys(client, time, recorder);
        return RunningRegisters.start(
                new RegisterProcess.ProcessContext(client, KeyWorkload.OVERWRITE, time, written), running -> {
                    running.writes(written);
                    running.finalReads().accept(written::allows);
                    var aging = new AgingKeys(LedgerKeys.of(this + " aging", time.wallTime()), running.finalReads());
                    var hot = new HotKey(LedgerKeys.of(this + " hot", time.wallTime()), running.finalReads());
                    // After a failover, new connections reach the new leader while the others may stay with the old
                    // one.
                    var processes = IntStream.rangeClosed(0, CONTENDERS)
                            .mapToObj(number -> running.add(
                                    "",
                                    client.connect(number == 1 ? Op.Connection.NEW : Op.Connection.REUSED, time),
                                    number == 0 ? aging : hot))
                            .toList();
                    running.run(
                            Collections.max(List.of(interval, SHORTEST_INTERVAL)),
                            () -> processes.forEach(RegisterProcess::wake),
                            processes);
                });
    }

    @Override
    public String toString() {
        return client + " overwrites";
    }

    /** Creates keys, and changes each once after a random time. By then the first value may be in a snapshot. */
    private static final class AgingKeys implements RegisterProcess.OperationSource {
        private static final long FIRST = 1;

        private final LedgerKeys keys;
        private final FinalReads finalReads;
        private final Random random = new Random(0);
        private final List<String> waiting = new ArrayList<>();
        private long created;
        private long changed;
        private boolean failing;

        AgingKeys(LedgerKeys keys, FinalReads finalReads) {
            this.keys = keys;
            this.finalReads = finalReads;
        }

        /** An outage must not use the waiting keys up. */
        @Override
        public Optional<RegisterRequest> next() {
            if (failing || waiting.isEmpty() || (waiting.size() < MOST_WAITING_KEYS && random.nextInt(3) > 0)) {
                return Optional.of(RegisterRequest.write(keys.key(created++), FIRST));
            }
            var key = waiting.remove(random.nextInt(waiting.size()));
            return Optional.of(
                    changed++ % 2 == 0 ? RegisterRequest.delete(key) : RegisterRequest.write(key, FIRST + changed));
        }

        @Override
        public void ended(RegisterRequest request, RegisterReply reply) {
            failing = !reply.answered();
            if (!failing && request.value() == FIRST) {
                waiting.add(request.key());
            }
            if (!failing) {
                finalReads.expect(request.key(), KeyOp.GARBLED);
            }
        }
    }

    /** The key that the contenders share. The first error ends its use, because a failover may have reverted it. */
    private static final class HotKey implements RegisterProcess.OperationSource {
        private final LedgerKeys keys;
        private final FinalReads finalReads;
        private final Random random = new Random(0);
        private long sent;

        HotKey(LedgerKeys keys, FinalReads finalReads) {
            this.keys = keys;
            this.finalReads = finalReads;
        }

        private String current() {
            return keys.key(sent / OPERATIONS_PER_HOT_KEY);
        }

        @Override
        public synchronized Optional<RegisterRequest> next() {
            var key = current();
            sent++;
            return Optional.of(random.nextInt(6) == 0 ? RegisterRequest.delete(key) : RegisterRequest.write(key, sent));
        }

        @Override
        public synchronized void ended(RegisterRequest request, RegisterReply reply) {
            if (reply.answered()) {
                finalReads.expect(request.key(), KeyOp.GARBLED);
            } else if (request.key().equals(current())) {
                sent += OPERATIONS_PER_HOT_KEY - sent % OPERATIONS_PER_HOT_KEY;
            }
        }
    }
}
