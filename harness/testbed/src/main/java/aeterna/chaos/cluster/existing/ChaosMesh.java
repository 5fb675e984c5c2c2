package aeterna.chaos.cluster.existing;

import aeterna.chaos.cluster.existing.Scope.Removal;
import aeterna.chaos.format.Shell;
import aeterna.chaos.model.Mark;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Uses an installed Chaos Mesh for pod faults that the Kubernetes API cannot inject. Each object names one pod, has a duration, and is
 * owned by the run's client Job, so Kubernetes garbage-collects it.
 */
public record ChaosMesh(ExistingClusterApi api) {
    static final String KILLS = "PodChaos";
    static final String NETWORK = "NetworkChaos";

    /** The timeout for removing a fault. */
    static final Duration REMOVAL = Duration.ofSeconds(30);

    /** The timeout for applying a network fault. Chaos Mesh's own tests allow 15 s. */
    static final Duration APPLYING = Duration.ofSeconds(20);

    static final Duration LOOK = Duration.ofMillis(500);

    static final String VERSION = "chaos-mesh.org/v1alpha1";

    boolean installed() {
        return api.access().serves(VERSION);
    }

    /** Whether the user has the RBAC permissions for that fault in the namespace. */
    boolean usable(Removal removal, String namespace) {
        return Permissions.ofChaosMesh(Set.of(removal), namespace)
                .allMatch(needed -> api.access().permits(needed));
    }

    /** Creates the object, owned by the current run. */
    void make(MeshObject object) {
        api.cluster().apply(object.manifest(run()));
    }

    /** The current run's client Job. */
    Yaml run() {
        var jobs = api.access().runs(Mark.NAMESPACE);
        if (jobs.size() != 1) {
            throw new Problem(
                    "cannot identify the Job of this run: found " + jobs.size() + " run Jobs in " + Mark.NAMESPACE,
                    "Run `./chaos heal --context " + Shell.quote(api.context())
                            + "` to remove the leftovers of earlier runs.");
        }
        return api.cluster()
                .manifest("batch/v1", "Job", Mark.NAMESPACE, jobs.get(0))
                .orElseThrow(() -> new Problem(
                        "the Job " + jobs.get(0) + " that runs the clients no longer exists",
                        "No fault was injected. Run the command again."));
    }

    void remove(MeshObject object) {
        remove(object.kind(), object.name());
    }

    /** Deletes the object if it exists, without waiting for its finalizer. */
    void remove(String kind, String name) {
        api.cluster()
                .delete("apiVersion: " + VERSION + "\nkind: " + kind + "\nmetadata: {name: " + name + ", namespace: "
                        + Mark.NAMESPACE + "}\n");
    }

    private Optional<Yaml> find(String id) {
        var parts = id.split("/", 2);
        return api.cluster().manifest(VERSION, parts[0], Mark.NAMESPACE, parts[1]);
    }

    MeshStatus status(MeshObject object) {
        return MeshStatus.of(find(object.id()));
    }

    /** The remaining objects of all runs, as {@code kind/name}. */
    List<String> left() {
        return Stream.of(KILLS, NETWORK)
                .flatMap(kind -> api.access().made(VERSION, kind, Mark.NAMESPACE).stream()
                        .map(name -> kind + "/" + name))
                .toList();
    }

    /**
     * Deletes the remaining objects and waits until they are gone.
     *
     * @param tell receives one line per object
     * @throws Problem on timeout
     */
    public void heal(Timekeeper time, Consumer<String> tell) {
        for (var object : left()) {
            var parts = object.split("/", 2);
            remove(parts[0], parts[1]);
            tell.accept("removed " + object);
        }
        awaitRemoval(time, any -> true);
    }

    /**
     * Waits until Chaos Mesh has rolled back and released the deleted objects with those IDs.
     *
     * @throws Problem on timeout
     */
    void awaitRemoval(Timekeeper time, Predicate<String> ids) {
        Supplier<List<String>> remaining = () -> left().stream().filter(ids).toList();
        if (time.eventually(REMOVAL, LOOK, remaining::get, List::isEmpty).isPresent()) {
            return;
        }
        var hanging = remaining.get();
        if (!hanging.isEmpty()) {
            throw new Problem(
                    "Chaos Mesh did not finish removing " + String.join(", ", hanging) + " within " + Words.of(REMOVAL)
                            + "; it reports " + MeshStatus.of(find(hanging.get(0))),
                    cure(hanging));
        }
    }

    /**
     * The suggested fix for objects that are stuck terminating. Chaos Mesh retries a network fault that it could not apply even after
     * the deletion. Without the finalizer, a later retry would succeed and never be rolled back.
     */
    String cure(List<String> hanging) {
        var deletions = hanging.stream()
                .flatMap(id -> find(id).flatMap(object -> object.at("spec", "selector", "pods")).stream())
                .flatMap(pods -> pods.map().entrySet().stream())
                .flatMap(pods -> pods.getValue().list().stream()
                        .map(pod ->
                                "kubectl delete pod -n " + Shell.quote(pods.getKey()) + " " + Shell.quote(pod.text())))
                .distinct()
                .collect(Collectors.joining("; "));
        return "Find the cause with kubectl describe -n " + Mark.NAMESPACE + " " + String.join(" ", hanging)
                + ". Removal completes when chaos-daemon succeeds on the target pod's node, or when the pod's owner "
                + "deletes the pod" + (deletions.isEmpty() ? "" : ": " + deletions) + ". Do not remove the finalizer.";
    }
}
