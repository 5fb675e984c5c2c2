package aeterna.chaos.custom.connect;

import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.stackfile.ClientSpec;
import aeterna.chaos.time.Clock;
import aeterna.chaos.workload.LedgerKeys;
import aeterna.chaos.workload.LedgerReader;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The steady check that a client's writes can be read back. Behind a lagging replica a value is never visible at once, so there a look
 * confirms the value of an earlier look instead. Thread-safe.
 */
public final class WriteProof implements SteadyCheck {
    private final ClientSpec client;
    private final CustomEndpoint endpoint;
    private final Clock clock;
    private final AtomicLong looks = new AtomicLong();
    private volatile Optional<ProofWrite> awaited = Optional.empty();

    public WriteProof(ClientSpec client, CustomEndpoint endpoint, Clock clock) {
        this.client = client;
        this.endpoint = endpoint;
        this.clock = clock;
    }

    /**
     * A written value that was not visible immediately.
     *
     * @param lagging whether the value before it became visible later
     */
    private record ProofWrite(LedgerKeys keys, long at, boolean lagging) {}

    @Override
    public Look look() {
        var keys = LedgerKeys.of(client.name() + " proof " + looks.incrementAndGet(), clock.wallTime());
        var error = client.advice()
                .addedTo(endpoint.prove(keys.key(0), keys.key(1)))
                .error();
        // A read-back that echoes the query looks the same for a value that is late as for one that was never written.
        var invisible = error.equals(CustomEndpoint.NOT_FOUND)
                || error.equals(CustomEndpoint.FINDS_ANYTHING)
                || error.equals(CustomEndpoint.WRONG_VALUE);
        if (!invisible) {
            awaited = Optional.empty();
        } else if (onlyLags(keys)) {
            return new Look(true, "written, and read back after a delay");
        }
        return error.isEmpty()
                ? new Look(true, "written and read back")
                : new Look(false, client.place().place() + ": " + error + (invisible ? readAdvice() : ""));
    }

    private String readAdvice() {
        return client.protocol().declaresWrite(client.arguments())
                ? " ('read' must find it even in a long list, and after a new login)"
                : "";
    }

    private boolean onlyLags(LedgerKeys latest) {
        var earlier = awaited;
        var arrived = earlier.map(ProofWrite::keys)
                .filter(keys ->
                        endpoint.confirm(keys.key(0), keys.key(1)).error().isEmpty())
                .isPresent();
        if (!arrived
                && earlier.filter(write -> clock.since(write.at()).compareTo(LedgerReader.LONGEST_LAG) < 0)
                        .isPresent()) {
            return earlier.orElseThrow().lagging();
        }
        awaited = Optional.of(new ProofWrite(latest, clock.nanos(), arrived));
        return arrived;
    }

    @Override
    public String toString() {
        return client.name() + ": writes can be read back";
    }
}
