package aeterna.chaos.fault.change;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.fault.parts.StuckFault;
import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Applies manifests.
 *
 * @param timeout the limit of each Helm hook
 */
public record ReleaseChange(Cluster cluster, ChangeSource source, Duration timeout) implements ChangeAction {
    @Override
    public ChangeScope scope() {
        return ChangeScope.of(source.objects().keySet());
    }

    /** Hooks in rendered manifests run even if nothing else changes. */
    @Override
    public boolean isEvidence(ObjectId id) {
        return !isHook(id);
    }

    private boolean isHook(ObjectId id) {
        return source.objects().containsKey(id)
                && HelmHooks.isAnyHook(source.objects().get(id));
    }

    @Override
    public void prepare() {
        ExpiringJobs.delete(cluster.objects(), source.objects().keySet());
    }

    @Override
    public void perform(Timekeeper time) throws InterruptedException {

        for (var entry : source.objects().entrySet()) {
            var id = entry.getKey();
            new ObjectUpdate(cluster, id, entry.getValue()).apply();
            if (isHook(id) && (isJob(id) || id.kind().equals("Pod"))) {
                await(id, time);
            }
        }
    }

    private void await(ObjectId hook, Timekeeper time) throws InterruptedException {
        var last = time.until(
                timeout,
                Duration.ofSeconds(1),
                () -> cluster.objects().read(hook),
                live -> live.filter(object -> reached(object, "Complete", "Succeeded", "Failed"))
                        .isPresent());
        if (last.filter(object -> reached(object, "Complete", "Succeeded")).isEmpty()) {
            throw new StuckFault("the hook " + hook + " failed, or did not complete in " + Words.of(timeout));
        }
    }

    static boolean isJob(ObjectId id) {
        return id.apiVersion().equals("batch/v1") && id.kind().equals("Job");
    }

    /** Whether one of these is the object's phase or a true condition. */
    static boolean reached(ObjectNode object, String... states) {
        var conditions = object.at("/status/conditions")
                .valueStream()
                .filter(condition -> condition.path("status").asString("").equals("True"))
                .map(condition -> condition.path("type"));
        return Stream.concat(conditions, Stream.of(object.at("/status/phase")))
                .anyMatch(state -> List.of(states).contains(state.asString("")));
    }
}
