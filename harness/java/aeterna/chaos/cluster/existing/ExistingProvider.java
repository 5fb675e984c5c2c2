package aeterna.chaos.cluster.existing;

import aeterna.chaos.cluster.Provider;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Finds the one cluster that a context leads to; it neither makes nor removes any.
 *
 * @param connect makes a connection of its own each time
 * @param scope what runs there are about
 * @param conditions what must be so before anything is hit
 * @param lock keeps other processes of this machine from hitting it at the same time, by the testbed's name
 */
public record ExistingProvider(
        Supplier<ExistingClusterApi> connect,
        Scope scope,
        Function<ExistingClusterApi, Conditions> conditions,
        BiFunction<String, ReservedFor, Reservation> lock)
        implements Provider {
    private static final Duration USUALLY = Duration.ofSeconds(3);

    @Override
    public Reservation reserve(String testbed, ReservedFor reservedFor) {
        return lock.apply(testbed, reservedFor);
    }

    @Override
    public Optional<Testbed> find(String testbed) {
        return Optional.of(open(connect.get()));
    }

    private Testbed open(ExistingClusterApi api) {
        try {
            return api.ask(() -> new ExistingTestbed(api, scope.namespace()));
        } catch (RuntimeException unreachable) {
            api.close();
            throw unreachable;
        }
    }

    /**
     * The cluster, once all that its owner must allow is so.
     *
     * @throws Problem with every condition that is not met
     */
    @Override
    public Testbed up(TestbedRequest request, Progress progress) {
        var api = connect.get();
        try (var step = progress.begin("context " + api.context() + ": checking preconditions", USUALLY)) {
            try {
                conditions.apply(api).demand();
            } catch (RuntimeException unmet) {
                step.failed("see below");
                api.close();
                throw unmet;
            }
        }
        return open(api);
    }

    @Override
    public Prospect prospect(TestbedRequest request) {
        return new Prospect(request.topology(), true, "would be used unchanged");
    }

    @Override
    public Optional<String> down(String testbed) {
        throw new Problem("the harness does not remove an existing cluster", "Nothing was changed.");
    }
}
