package aeterna.chaos.workload;

import aeterna.chaos.client.RegisterReply;
import aeterna.chaos.client.RegisterRequest;
import aeterna.chaos.client.Reply;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyOutcome;
import aeterna.chaos.model.KeyOp.KeyWorkload;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Timekeeper;
import java.util.Locale;
import java.util.Optional;

/** One process of a consistency workload. It has at most one operation in flight, and records each as a {@link KeyOp}. Thread-safe. */
final class RegisterProcess {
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
    private RegisterRequest inFlight;
    private long sent;
    private boolean stopped;
    private boolean failing;
    private int reportedErrors;
    private boolean served;

    /** @param instance the pod that the connector leads to; empty for a Service */
    RegisterProcess(
            ProcessContext context, int number, String instance, RegisterConnector connector, OperationSource source) {
        this.context = context;
        this.number = number;
        this.instance = instance;
        this.connector = connector;
        this.source = source;
    }

    /** Starts the next operation on another thread, unless one is in flight then. */
    void wake() {
        context.time().at(context.time().nanos(), this::operate);
    }

    private void operate() {
        RegisterRequest request;
        synchronized (this) {
            request = stopped || inFlight != null ? null : source.next().orElse(null);
            if (request == null) {
                return;
            }
            inFlight = request;
            sent = context.time().nanos();
        }
        var unused = ClientCalls.send(() -> connector.send(request)).whenComplete((reply, broken) -> {
            if (broken == null) {
                end(reply);
            } else {
                fail(broken);
            }
        });
    }

    private synchronized void end(RegisterReply reply) {
        var request = inFlight;
        if (request == null) {
            return;
        }
        context.recorder().record(context.operation(number, instance, request, sent, reply));
        // The history entry has no error message, so the first of each series goes on the timeline.
        if (!reply.answered() && !failing && !stopped && reportedErrors++ < MOST_REPORTED_ERRORS) {
            context.recorder()
                    .record(new Entry.Observed(context.time().nanos(), "consistency", toString(), reply.error()));
        }
        failing = !reply.answered();
        served |= reply.answered();
        inFlight = null;
        source.ended(request, reply);
    }

    /** A broken client observes nothing more, which must not pass for a store that did nothing wrong. */
    private synchronized void fail(Throwable broken) {
        if (!stopped) {
            context.recorder()
                    .record(new Entry.Voided(
                            context.time().nanos(),
                            this + " failed: " + ClientCalls.why(broken),
                            Reason.CLIENT_FAILED));
        }
        abandon();
    }

    /** Whether it has had a definite answer. */
    synchronized boolean served() {
        return served;
    }

    synchronized void stop() {
        stopped = true;
    }

    synchronized boolean idle() {
        return stopped && inFlight == null;
    }

    /** An operation in flight may still take effect. Unless it is recorded, its value looks as if nobody wrote it. */
    synchronized void abandon() {
        stopped = true;
        end(RegisterReply.of(Reply.unknown("abandoned")));
    }

    void close() {
        abandon();
        connector.close();
    }

    @Override
    public String toString() {
        return instance.isEmpty()
                ? context.client() + " " + context.workload().name().toLowerCase(Locale.ROOT) + " process " + number
                : context.client() + " reader of " + instance;
    }
}
