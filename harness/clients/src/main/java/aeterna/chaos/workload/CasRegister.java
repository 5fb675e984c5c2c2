package aeterna.chaos.workload;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.RegisterReply;
import aeterna.chaos.client.RegisterRequest;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyOutcome;
import aeterna.chaos.model.KeyOp.KeyWorkload;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.apiguardian.api.API;

/**
 * Processes that concurrently read, write and compare-and-set one key, for the promise {@code linearizable}. Their requests do not count
 * for the recovery time, so an experiment needs other clients too.
 */
@API(status = STABLE)
public final class CasRegister implements Workload {
    private static final int PROCESSES = 4;

    /** These two limits keep the search for a linearization small. Requests that certainly failed do not count. */
    private static final int OPERATIONS_PER_KEY = 200;

    private static final int UNKNOWN_WRITES_PER_KEY = 10;

    private final RegisterClient client;
    private final Duration interval;

    /** @param interval how often each process sends an operation */
    @API(status = INTERNAL)
    public CasRegister(RegisterClient client, Duration interval) {
        this.client = client;
        this.interval = interval;
    }

    /** Four processes that each send ten operations per second to a PostgreSQL or Redis endpoint. */
    public static Workload through(Endpoint endpoint) {
        return new CasRegister(RegisterClient.of(endpoint, Clients.DEFAULT_DEADLINE), RunningRegisters.INTERVAL);
    }

    @Override
    @API(status = INTERNAL)
    public Running start(Timekeeper time, Recorder recorder) {
        return RunningRegisters.start(
                new RegisterProcess.ProcessContext(client, KeyWorkload.REGISTER, time, recorder), running -> {
                    var shared = new SharedKey(LedgerKeys.of(toString(), time.wallTime()), running.finalReads());
                    // After a failover, new connections reach the new leader while the others may stay with the old
                    // one.
                    var processes = IntStream.range(0, PROCESSES)
                            .mapToObj(number -> running.add(
                                    "",
                                    client.connect(number == 0 ? Op.Connection.NEW : Op.Connection.REUSED, time),
                                    new RandomOperations(shared, new Random(number))))
                            .toList();
                    // All start together, so that their operations overlap.
                    running.run(interval, () -> processes.forEach(RegisterProcess::wake), processes);
                });
    }

    @Override
    public String toString() {
        return client + " register";
    }

    /** The current key, and the source of values, which are never written twice. */
    private static final class SharedKey {
        private final LedgerKeys keys;
        private final FinalReads finalReads;
        private long generation;
        private long lastValue;
        private int operations;
        private int unknownWrites;

        SharedKey(LedgerKeys keys, FinalReads finalReads) {
            this.keys = keys;
            this.finalReads = finalReads;
        }

        synchronized String current() {
            return keys.key(generation);
        }

        synchronized long newValue() {
            return ++lastValue;
        }

        synchronized void count(RegisterRequest request, RegisterReply reply) {
            var unknownWrite = !request.reads() && reply.outcome() == KeyOutcome.UNKNOWN;
            if (!request.key().equals(current()) || !(reply.answered() || unknownWrite)) {
                return;
            }
            finalReads.expect(request.key(), KeyOp.GARBLED);
            operations++;
            unknownWrites += unknownWrite ? 1 : 0;
            if (operations >= OPERATIONS_PER_KEY || unknownWrites >= UNKNOWN_WRITES_PER_KEY) {
                generation++;
                operations = 0;
                unknownWrites = 0;
            }
        }
    }

    /** After an error, and before it leaves a key, a process reads. A blind write or a new key would hide what the store lost. */
    private static final class RandomOperations implements RegisterProcess.OperationSource {
        private final SharedKey shared;
        private final Random random;
        private String key;
        private long lastSeen;
        private boolean mustRead;

        RandomOperations(SharedKey shared, Random random) {
            this.shared = shared;
            this.random = random;
            key = shared.current();
        }

        @Override
        public Optional<RegisterRequest> next() {
            var dice = random.nextInt(10);
            if (mustRead || dice < 5 || !key.equals(shared.current())) {
                return Optional.of(RegisterRequest.read(key));
            }
            return Optional.of(
                    dice < 9 && lastSeen > KeyOp.ABSENT
                            ? RegisterRequest.cas(key, lastSeen, shared.newValue())
                            : RegisterRequest.write(key, shared.newValue()));
        }

        @Override
        public void ended(RegisterRequest request, RegisterReply reply) {
            shared.count(request, reply);
            mustRead = reply.outcome() != KeyOutcome.OK;
            if (mustRead) {
                return;
            }
            lastSeen = request.reads() ? reply.value() : request.value();
            if (request.reads() && !key.equals(shared.current())) {
                key = shared.current();
                lastSeen = KeyOp.ABSENT;
            }
        }
    }
}
