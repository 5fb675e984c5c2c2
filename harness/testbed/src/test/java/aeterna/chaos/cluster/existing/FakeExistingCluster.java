package aeterna.chaos.cluster.existing;

import aeterna.chaos.cluster.Provider;
import aeterna.chaos.cluster.existing.Scope.Removal;
import aeterna.chaos.cluster.kube.KubeContext;
import aeterna.chaos.fakes.FakeApiServer;
import aeterna.chaos.fakes.FakeTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The context {@code staging} with a shop of three pods, whose owner has allowed everything. */
final class FakeExistingCluster implements AutoCloseable {
    static final Scope SHOP = new Scope("shop", Set.of("db-app"), Removal.of(List.of()));

    final FakeApiServer server = new FakeApiServer();
    private final Path folder;

    FakeExistingCluster(Path folder) {
        this.folder = folder;
        server.namespaces.put("shop", Map.of(TargetPolicy.ALLOWED, "true"));
        server.namespaces.put("aeterna-chaos", Map.of());
        server.deployment("shop", "web", 3);
        server.grant(new Grant("jane", SHOP).manifest());
    }

    ExistingClusterApi connect() {
        try {
            var file = Files.writeString(folder.resolve("config"), server.kubeconfig("production", "staging"));
            var cluster = new KubeContext("staging", List.of(file), Map.of()).connect(new FakeTime());
            return new ExistingClusterApi("staging", file, cluster, cluster.access());
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }

    Provider provider(Scope scope) {
        return new ExistingProvider(
                this::connect,
                scope,
                api -> new Conditions(api, scope),
                (testbed, reservedFor) -> () -> {},
                new BackoffTime());
    }

    @Override
    public void close() {
        server.close();
    }
}
