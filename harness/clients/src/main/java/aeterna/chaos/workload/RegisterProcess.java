package aeterna.chaos.workload;

import aeterna.chaos.client.RegisterReply;
import aeterna.chaos.client.RegisterRequest;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyOutcome;
import aeterna.chaos.model.KeyOp.KeyWorkload;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Timekeeper;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** One process of a consistency workload. It records each operation as a {@link KeyOp}. Thread-safe. */
final class RegisterProcess extends SerialProcess<RegisterRequest, RegisterReply> {
    /** A store that flaps must not flood the timeline. */
    private static final int MOST_REPORTED_ERRORS = 10;

    /** Chooses the operations of a process. One process never calls its methods concurrently. */
    interface OperationSource {
        /** Empty if there is nothing to do now. */
        Optional<RegisterRequest> next();

        void ended(RegisterRequest request, RegisterReply reply);
    }

    /** What the processes of one workload have in common. */
    record ProcessContext(RegisterClient client, KeyWorkload workload, Timekeeper time, Recorder recorder) {

        KeyOp operation(int process, String instance, RegisterRequest request, long sent, RegisterReply reply) {
            return new KeyOp(
                    client.toString(),
                    workload,
                    process,
                    request.key(),
                    request.function(),
                    request.expected(),
                    request.reads() ? reply.value() : request.value(),
                    sent,
                    time.nanos(),
                    request.reads() && !reply.answered() ? KeyOutcome.FAIL : reply.outcome(),
                    instance);
        }
    }

    private final ProcessContext context;
    private final int number;
    private final String instance;
    private final RegisterConnector connector;
    private final OperationSource source;

    private boolean failing;
    private int reportedErrors;
    private boolean served;

    /** @param instance the pod that the connector leads to; empty for a Service */
    RegisterProcess(
            ProcessContext context, int number, String instance, RegisterConnector connector, OperationSource source) {
        super(context.time(), RegisterReply::of);
        this.context = context;
        this.number = number;
        this.instance = instance;
        this.connector = connector;
        this.source = source;
    }

    @Override
    protected Optional<RegisterRequest> next() {
        return source.next();
    }

    @Override
    protected CompletionStage<RegisterReply> send(RegisterRequest request) {
        return connector.send(request);
    }

    @Override
    protected synchronized void ended(RegisterRequest request, long sent, RegisterReply reply, boolean afterStop) {
        context.recorder().record(context.operation(number, instance, request, sent, reply));
        // The history entry has no error message, so the first of each series goes on the timeline.
        if (!reply.answered() && !failing && !afterStop && reportedErrors++ < MOST_REPORTED_ERRORS) {
            context.recorder()
                    .record(new Entry.Observed(context.time().nanos(), "consistency", toString(), reply.error()));
        }
        failing = !reply.answered();
        served |= reply.answered();
        source.ended(request, reply);
    }

    @Override
    protected void failed(String why) {
        context.recorder()
                .record(new Entry.Voided(context.time().nanos(), this + " failed: " + why, Reason.CLIENT_FAILED));
    }

    /** Whether it has had a definite answer. */
    synchronized boolean served() {
        return served;
    }

    @Override
    protected void disconnect() {
        connector.close();
    }

    @Override
    public String toString() {
        return instance.isEmpty()
                ? context.client() + " " + context.workload().name().toLowerCase(Locale.ROOT) + " process " + number
                : context.client() + " reader of " + instance;
    }
}
