package aeterna.chaos.cluster.existing;

import aeterna.chaos.cluster.Provider;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Provides the cluster of a kubeconfig context. It never creates or removes a cluster.
 *
 * @param connect opens a new connection on each call
 * @param lock locks the testbed, by name, against other local processes
 */
public record ExistingProvider(
        Supplier<ExistingClusterApi> connect,
        Scope scope,
        Function<ExistingClusterApi, Conditions> conditions,
        BiFunction<String, ReservedFor, Reservation> lock,
        Timekeeper time)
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
            return api.ask(() -> new ExistingTestbed(api, scope.namespace(), time));
        } catch (RuntimeException unreachable) {
            api.close();
            throw unreachable;
        }
    }

    /**
     * Checks the preconditions and opens the cluster.
     *
     * @throws Problem with every condition that is not met
     */
    @Override
    public Testbed up(TestbedRequest request, Progress progress) {
        var api = connect.get();
        try (var step = progress.begin("context " + api.context() + ": checking preconditions", USUALLY)) {
            try {
                conditions.apply(api).require();
            } catch (RuntimeException unmet) {
                step.failed("see below");
                api.close();
                throw unmet;
            }
        }
        return open(api);
    }

    @Override
    public TestbedPreview prospect(TestbedRequest request) {
        return new TestbedPreview(request.topology(), true, "would be used unchanged");
    }

    @Override
    public Optional<String> down(String testbed) {
        throw new Problem("the harness does not remove an existing cluster", "Nothing was changed.");
    }
}
