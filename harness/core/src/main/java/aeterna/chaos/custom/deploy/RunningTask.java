package aeterna.chaos.custom.deploy;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A Job or a hook Pod that must complete. */
final class RunningTask {
    private static final int LOG_LINES = 30;

    private final Cluster cluster;
    private final Yaml manifest;
    private final ObjectId id;

    /** Kept between polls, because Kubernetes deletes the pod of a failed Job with {@code restartPolicy: OnFailure}. */
    private String log = "";

    RunningTask(Cluster cluster, Yaml manifest, ObjectId id) {
        this.cluster = cluster;
        this.manifest = manifest;
        this.id = id;
    }

    boolean exists() {
        return id.exists(cluster);
    }

    /**
     * Empty once it has completed.
     *
     * @throws Problem with its log if it has failed
     */
    Optional<String> pending() {
        var live = id.read(cluster).orElse(null);
        if (live == null) {
            return Optional.of(id + ": not found");
        }
        var pods = cluster.pods(id.namespace(), Map.of()).stream()
                .filter(pod -> id.kind().equals("Pod")
                        ? pod.name().equals(id.name())
                        : pod.owner().equals("Job/" + id.name()))
                .toList();
        var phase = live.textAt("status", "phase").orElse("");
        if (phase.equals("Succeeded") || condition(live, "Complete").isPresent()) {
            // The pods of failed attempts would never become Ready, and the stack never steady.
            pods.stream()
                    .filter(pod -> pod.phase().equals("Failed"))
                    .forEach(pod -> cluster.deletePod(pod.namespace(), pod.name(), pod.uid(), Optional.empty()));
            return Optional.empty();
        }
        var failed = condition(live, "Failed").or(() -> condition(live, "FailureTarget"));
        var over = failed.isPresent() || phase.equals("Failed");
        keepLog(pods, over);
        if (over) {
            throw manifest.problem(
                    KubeObjects.title(manifest) + " failed"
                            + failed.flatMap(condition -> condition.textAt("message"))
                                    .map(why -> ": " + why)
                                    .orElse("")
                            + (log.isEmpty() ? "\nIt left no log." : log),
                    "Fix the cause and run the command again.");
        }
        return Optional.of(id + ": not complete");
    }

    private void keepLog(List<PodStatus> pods, boolean over) {
        pods.stream()
                .filter(pod -> over || pod.restarts() > 0)
                // A Job can reach its backoff limit although its last run succeeds.
                .filter(pod -> log.isEmpty() || !pod.notReadyReason().startsWith("Completed"))
                .reduce((one, other) -> one.phase().equals("Failed") ? one : other)
                .ifPresent(pod -> {
                    var lines = cluster.log(pod.namespace(), pod.name(), false, LOG_LINES)
                            .strip();
                    if (!lines.isEmpty() && (log.isEmpty() || !pod.terminating())) {
                        log = "\nThe last log lines of " + pod.name()
                                + (pod.notReadyReason().isEmpty() ? "" : " (" + pod.notReadyReason() + ")") + ":\n  "
                                + lines.replace("\n", "\n  ");
                    }
                });
    }

    private static Optional<Yaml> condition(Yaml job, String type) {
        return job.listAt("status", "conditions").stream()
                .filter(condition -> condition.is(type, "type") && condition.is("True", "status"))
                .findFirst();
    }
}
