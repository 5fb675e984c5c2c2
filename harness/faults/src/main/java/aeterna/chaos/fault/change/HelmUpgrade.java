package aeterna.chaos.fault.change;

import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.fault.parts.StuckFault;
import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Undo;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Upgrades a release with Helm, which also rolls it back.
 *
 * @param from the revision before the upgrade
 */
public record HelmUpgrade(HelmRelease release, HelmChart chart, ChangeScope scope, int from) implements ChangeAction {
    /**
     * Prepares the upgrade of a deployed release.
     *
     * @param next the objects that the new chart is expected to have
     * @param place the position of the chart in the stack file
     */
    public static HelmUpgrade of(HelmRelease release, HelmChart chart, List<Yaml> next, Yaml place) {
        var current = release.latest()
                .filter(HelmRelease.Revision::deployed)
                .orElseThrow(() -> new Problem(
                        "the release " + release.name() + " is not deployed", "Run the command again to deploy it."));
        var objects = Stream.concat(release.objects(place).stream(), next.stream())
                .filter(object -> !HelmHooks.isAnyHook(object))
                .map(object -> id(object, release))
                .distinct()
                .toList();
        return new HelmUpgrade(release, chart, ChangeScope.of(objects), current.number());
    }

    private static ObjectId id(Yaml object, HelmRelease release) {
        return new ObjectId(
                object.textAt("apiVersion").orElse(""),
                KubeObjects.kind(object),
                KubeObjects.namespace(KubeObjects.inNamespace(object, release.namespace())),
                KubeObjects.name(object));
    }

    /** Helm records a revision before it changes anything. A failure after that would also leave a release half upgraded in production. */
    @Override
    public void perform(Timekeeper time) {
        ExpiringJobs.delete(release.testbed().cluster().objects(), scope.named());
        try {
            release.upgrade(chart);
        } catch (Problem failed) {
            throw isStored(from + 1) ? new StuckFault(failed.getMessage(), failed) : failed;
        }
    }

    /** Every upgrade makes a revision and runs its hooks, also one that changes nothing. */
    @Override
    public boolean tookEffect(List<ObjectId> touched) {
        return !touched.isEmpty();
    }

    /** A rollback may recreate other objects with new addresses or volumes, so they never equal their backup again. */
    @Override
    public boolean isEvidence(ObjectId id) {
        return id.isWorkload() || ReleaseChange.isJob(id);
    }

    /** Helm does not know of restarts for a changed configuration, and leaves a StatefulSet waiting for its unready pod. */
    @Override
    public boolean isBackedUp(ObjectId id) {
        return id.isWorkload();
    }

    @Override
    public Optional<Boolean> otherEffect() {
        return Optional.of(isStored(from + 1) && !isStored(from + 2));
    }

    @Override
    public String describe(boolean otherEffect) {
        return "the release " + release.name() + (otherEffect ? " is" : " is not") + " at revision " + (from + 1);
    }

    /** The witness is polled, and starting Helm each time would take CPU time from the stack. */
    private boolean isStored(int revision) {
        var secret = "sh.helm.release.v1." + release.name() + ".v" + revision;
        return release.testbed()
                .cluster()
                .objects()
                .read(new ObjectId("v1", "Secret", release.namespace(), secret))
                .isPresent();
    }

    @Override
    public List<Undo> undo() {
        return List.of(new Undo.RollBackRelease(
                release.testbed().cluster().uid(),
                release.name(),
                release.namespace(),
                from,
                release.timeout(),
                release.waits()));
    }

    /** Returns to a revision, unless the upgrade never began or is already rolled back. A repeated attempt skips the hooks. */
    public static void rollBack(HelmRelease release, int to) {
        release.latest().filter(latest -> latest.number() > to).ifPresent(latest -> {
            var first = latest.number() == to + 1;
            if (first || !latest.deployed()) {
                deleteHookPods(release, latest.number());
                ExpiringJobs.delete(
                        release.testbed().cluster().objects(),
                        release.objects(Yaml.parse("helm get manifest", "kind: List")).stream()
                                .map(object -> id(object, release))
                                .toList());
                try {
                    release.rollBack(to, first);
                } catch (Problem failed) {
                    // Helm 3 fails once if an upgrade that renames an object has stopped at a hook (helm #13437).
                    if (!first || !failed.getMessage().matches("(?s).*no \\w+ with the name .* found.*")) {
                        throw failed;
                    }
                    release.rollBack(to, false);
                }
            }
        });
    }

    /** Helm keeps them, but the stack is not steady while one is running or has failed. */
    private static void deleteHookPods(HelmRelease release, int revision) {
        release.hooks(revision).stream()
                .filter(hook -> KubeObjects.kind(hook).matches("Job|Pod"))
                .forEach(hook -> release.testbed().cluster().objects().delete(id(hook, release)));
    }
}
