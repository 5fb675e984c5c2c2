package aeterna.chaos.cluster.existing;

import aeterna.chaos.cluster.existing.Scope.Removal;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Mark;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Shell;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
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

    private Optional<Yaml> status(MeshObject object) {
        return api.cluster()
                .manifest(VERSION, object.kind(), Mark.NAMESPACE, object.name())
                .flatMap(there -> there.find("status"));
    }

    /** Whether the Selected condition is False. That is briefly so for every new object. */
    boolean selectedNothing(MeshObject object) {
        return status(object).stream()
                .flatMap(status -> status.listAt("conditions").stream())
                .anyMatch(condition -> condition.textAt("type").orElse("").equals("Selected")
                        && condition.textAt("status").orElse("").equals("False"));
    }

    /** The object's conditions and event messages. */
    String word(MeshObject object) {
        var said = new TreeSet<String>();
        status(object).ifPresent(status -> {
            status.listAt("conditions")
                    .forEach(condition -> said.add(condition.textAt("type").orElse("") + ": "
                            + condition.textAt("status").orElse("")));
            status.listAt("experiment", "containerRecords").stream()
                    .flatMap(record -> record.listAt("events").stream())
                    .flatMap(event -> event.textAt("message").stream())
                    .filter(message -> !message.isBlank())
                    .forEach(said::add);
        });
        return said.isEmpty() ? "nothing" : String.join(", ", said);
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
        if (!time.eventually(REMOVAL, () -> left().isEmpty())) {
            var hanging = left();
            throw new Problem(
                    "Chaos Mesh did not finish removing " + String.join(", ", hanging) + " within " + Words.of(REMOVAL),
                    cure(hanging));
        }
    }

    /** The suggested fix when Chaos Mesh fails to inject a fault into that pod. */
    static String requires(PodStatus victim) {
        return "Ask the cluster owner to check that Chaos Mesh may target the namespace " + victim.namespace()
                + ", and that chaos-daemon runs on " + victim.node() + " with the correct container runtime socket.";
    }

    /** The suggested fix for objects that are stuck terminating. Removing their finalizers would leave the fault in place. */
    static String cure(List<String> hanging) {
        return "Find the cause with kubectl describe -n " + Mark.NAMESPACE + " " + String.join(" ", hanging)
                + ". Removal completes when chaos-daemon responds on the target pod's node, or when the pod's owner "
                + "deletes the pod. Do not remove the finalizer.";
    }
}
