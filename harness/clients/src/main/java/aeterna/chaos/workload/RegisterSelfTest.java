package aeterna.chaos.workload;

import aeterna.chaos.client.RegisterReply;
import aeterna.chaos.client.RegisterRequest;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyOutcome;
import aeterna.chaos.model.KeyOp.KeyWorkload;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Shows before the fault that a client's register operations work, and that their results come from the store. */
record RegisterSelfTest(RegisterClient client, Timekeeper time) {
    private static final Duration RETRY = Duration.ofMillis(500);

    private static final String REMEDY =
            "Check its credentials and its address. For a container client, see docs/reference/container-protocol.md.";

    /** @throws Problem unless one round of operations on a new key gives the right results */
    void run(KeyWorkload workload) throws InterruptedException {
        var keys = LedgerKeys.of(client + " " + workload + " self-test", time.wallTime());
        var round = new AtomicLong();
        try (var first = client.connect(Op.Connection.REUSED, time);
                var second = client.connect(Op.Connection.REUSED, time)) {
            require(this::prepare);
            require(() -> round(first, second, keys.key(round.getAndIncrement()), workload));
        }
    }

    /** @throws Problem unless the pod answers a read */
    void requireAnswered(RegisterConnector connector, String pod) throws InterruptedException {
        require(() -> {
            var reply = await(connector, RegisterRequest.read(keys().key(0)));
            return reply.answered()
                    ? Optional.empty()
                    : Optional.of("cannot read from the pod " + pod + ": " + reply.error());
        });
    }

    /** A client that ignores the address of its instance would read from the leader, and hide every stale replica. */
    void requireUnanswered(RegisterConnector nowhere) throws InterruptedException {
        if (await(nowhere, RegisterRequest.read(keys().key(0))).answered()) {
            throw new Problem(
                    "the client '" + client + "' reports a successful 'get' for an address at which nothing listens",
                    "It must connect only to CHAOS_HOST and CHAOS_PORT, and report errors as 'fail'. See"
                            + " docs/reference/container-protocol.md.");
        }
    }

    private LedgerKeys keys() {
        return LedgerKeys.of(client + " register self-test", time.wallTime());
    }

    /** The limit counts from the first result, because a container may be slow to start. */
    private void require(Timekeeper.WaitedFor<Optional<String>, InterruptedException> defect)
            throws InterruptedException {
        if (defect.look().isPresent()) {
            time.until(LedgerReader.LAG, RETRY, defect, Optional::isEmpty).ifPresent(what -> {
                throw new Problem("the client '" + client + "' " + what, REMEDY);
            });
        }
    }

    private Optional<String> prepare() {
        try {
            client.prepare();
            return Optional.empty();
        } catch (Problem unsupported) {
            throw unsupported;
        } catch (Exception refused) {
            return Optional.of("cannot create its table: " + Words.withCause(refused));
        }
    }

    /** The connectors take turns, so a client that answers from its own memory fails. */
    private Optional<String> round(RegisterConnector first, RegisterConnector second, String key, KeyWorkload workload)
            throws InterruptedException {
        var steps = new ArrayList<>(List.of(
                reads(first, key, KeyOp.ABSENT, "read a missing key as 0"),
                stores(first, RegisterRequest.write(key, 7), true, "set a key"),
                reads(second, key, 7, "read the value 7 that another process set"),
                stores(second, RegisterRequest.write(key, 8), true, "overwrite a key"),
                reads(first, key, 8, "read the value 8 that another process set")));
        if (workload == KeyWorkload.OVERWRITE) {
            steps.add(stores(first, RegisterRequest.delete(key), true, "delete a key, which noRevertedWrites needs"));
            steps.add(reads(second, key, KeyOp.ABSENT, "read a deleted key as 0"));
        } else if (client.compares()) {
            steps.add(stores(first, RegisterRequest.cas(key, 7, 9), false, "refuse a cas with a wrong value"));
            steps.add(stores(first, RegisterRequest.cas(key, 8, 10), true, "apply a cas with the right value"));
            steps.add(reads(second, key, 10, "read the value 10 that a cas set"));
        }
        for (var step : steps) {
            var reply = await(step.connector(), step.request());
            if (step.request().reads() && reply.answered() && !reply.equals(step.expected())) {
                // The address may lead to a replica that lags.
                reply = time.until(
                        LedgerReader.LAG,
                        RETRY,
                        () -> await(step.connector(), step.request()),
                        step.expected()::equals);
            }
            if (!reply.equals(step.expected())) {
                return Optional.of("does not " + step.purpose() + ": " + described(step.request(), reply));
            }
        }
        return Optional.empty();
    }

    private static SelfTestStep reads(RegisterConnector via, String key, long value, String purpose) {
        return new SelfTestStep(via, RegisterRequest.read(key), RegisterReply.read(value), purpose);
    }

    private static SelfTestStep stores(RegisterConnector via, RegisterRequest write, boolean applied, String purpose) {
        return new SelfTestStep(via, write, RegisterReply.stored(applied), purpose);
    }

    private static String described(RegisterRequest request, RegisterReply reply) {
        if (!reply.answered()) {
            return reply.error();
        }
        return request.reads()
                ? "it read " + reply.value()
                : "it reported swapped: " + (reply.outcome() == KeyOutcome.OK);
    }

    private RegisterReply await(RegisterConnector connector, RegisterRequest request) throws InterruptedException {
        return await(connector, request, client, time);
    }

    /** @throws Problem if the client itself is broken */
    static RegisterReply await(
            RegisterConnector connector, RegisterRequest request, RegisterClient client, Timekeeper time)
            throws InterruptedException {
        return ClientCalls.await(() -> connector.send(request), time, "the client '" + client + "'", REMEDY);
    }

    private record SelfTestStep(
            RegisterConnector connector, RegisterRequest request, RegisterReply expected, String purpose) {}
}
