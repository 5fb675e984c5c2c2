package aeterna.chaos.fault.change;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.cluster.state.Rollout;
import aeterna.chaos.fault.parts.BlastRadiusCheck;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Witness;
import aeterna.chaos.time.Timekeeper;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Backs the objects up, makes a change, and verifies it by reading them again. Its messages name objects, and never their content. */
public final class PreparedChange implements PreparedFault {
    /** The label of a NetworkPolicy that lets a testbed's clients bypass the stack's own. */
    public static final String CLIENT_POLICY = "aeterna.chaos/admits-clients";

    private final Cluster cluster;
    private final ChangeAction action;
    private final ObjectBackup backup;
    private volatile Map<ObjectId, ObjectNode> before = Map.of();
    private volatile List<ObjectId> changed = List.of();
    /** A pod that fails after the roll-out is a result of the change, and does not end it. */
    private volatile boolean rolledOut;

    public PreparedChange(Cluster cluster, ChangeAction action, String tag) {
        this.cluster = cluster;
        this.action = action;
        backup = new ObjectBackup(cluster, tag);
    }

    /** No pod counts as hit: promises excuse such pods during a fault, but a changed pod must keep all of them. */
    @Override
    public Injected planned() {
        return new Injected(
                BlastRadius.none(),
                Stream.concat(Stream.of(new Undo.RestoreObjects(backup.tag())), action.undo().stream())
                        .toList());
    }

    @Override
    public void inject(Timekeeper time) throws InterruptedException {
        action.prepare();
        var scope = action.scope();
        var original = scope.read(cluster.objects());
        var bypassed = original.values().stream()
                .anyMatch(object -> object.at("/metadata/labels").has(CLIENT_POLICY));
        save(scope, original);
        action.perform(time);
        var now = scope.read(cluster.objects());
        var edited = scope.changed(original, now);
        var stale = new ConfigurationReaders(original, now).stale(cluster.objects(), edited);
        stale.forEach(original::putIfAbsent);
        var touched = Stream.concat(edited.stream(), stale.keySet().stream())
                .distinct()
                .toList();
        // The rollback must leave alone what others change from now on.
        original.keySet().retainAll(touched);
        save(ChangeScope.of(touched), original);
        stale.forEach((id, workload) -> {
            now.put(id, ConfigurationReaders.restarted(workload, backup.tag()));
            cluster.objects().put(now.get(id));
        });
        before = original;
        changed = touched.stream().filter(action::isEvidence).toList();
        if (bypassed && touched.stream().anyMatch(id -> id.kind().equals("NetworkPolicy"))) {
            throw new Problem(
                    "the command changed a NetworkPolicy, but the clients bypass the policies and would not notice",
                    "Use clients that the policies admit, such as one on the ingress controller.");
        }
        if (!action.tookEffect(touched)) {
            throw new Problem(
                    "the change did not take effect: it changed no object",
                    "Make it differ from what is deployed. A command that changes something else needs 'witness' and 'undo'.");
        }
        changed.stream()
                .filter(id -> id.isWorkload() && original.containsKey(id) && now.containsKey(id))
                .forEach(id -> requireRolling(id, now.get(id)));
    }

    private void save(ChangeScope scope, Map<ObjectId, ObjectNode> objects) {
        var saved = new LinkedHashMap<>(objects);
        saved.keySet().removeIf(id -> !action.isBackedUp(id));
        backup.save(
                new ChangeScope(
                        scope.named().stream().filter(action::isBackedUp).toList(), scope.namespaces()),
                saved);
    }

    private void requireRolling(ObjectId id, ObjectNode now) {
        var spec = now.path("spec");
        if (!spec.path("template").equals(before.get(id).at("/spec/template"))
                && (spec.path("paused").asBoolean(false)
                        || spec.at("/updateStrategy/type").asString("").equals("OnDelete")
                        || spec.at("/updateStrategy/rollingUpdate/partition").asInt(0) > 0)) {
            throw new Problem(
                    id
                            + " does not replace all its pods: it is paused, or its update strategy is OnDelete or has a partition",
                    "Use a rolling update.");
        }
    }

    @Override
    public Witness witness() {
        return this::look;
    }

    private Observation look() {
        var now = ChangeScope.of(changed).read(cluster.objects());
        var different = changed.stream()
                .filter(id -> DesiredState.differs(before.get(id), now.get(id)))
                .map(ObjectId::toString)
                .toList();
        var other = action.otherEffect();
        var evidence = "changed objects: " + BlastRadiusCheck.some(different)
                + other.map(seen -> "; " + action.describe(seen)).orElse("");
        if (different.isEmpty() && !other.orElse(false)) {
            return new Observation(Extent.NOTHING, evidence);
        }
        if (different.size() < changed.size() || !other.orElse(true)) {
            return new Observation(Extent.PARTLY, evidence);
        }
        var pending = now.keySet().stream()
                .filter(id -> !rolledOut)
                .flatMap(id -> pending(id, now.get(id)).stream())
                .toList();
        rolledOut = pending.isEmpty();
        return rolledOut
                ? new Observation(Extent.LANDED, evidence)
                : new Observation(Extent.REQUESTED, evidence + "; " + String.join("; ", pending));
    }

    private Optional<String> pending(ObjectId id, ObjectNode object) {
        if (ReleaseChange.isJob(id)) {
            return Optional.of(id + " has not completed")
                    .filter(any -> !ReleaseChange.reached(object, "Complete", "Suspended"));
        }
        if (!id.isWorkload()) {
            return Optional.empty();
        }
        var rollouts = id.kind().equals("DaemonSet")
                ? cluster.daemonSet(id.namespace(), id.name()).stream()
                : cluster.rollouts(id.namespace()).stream();
        return rollouts.filter(rollout ->
                        rollout.kind().equals(id.kind()) && rollout.name().equals(id.name()) && !rollout.complete())
                .findFirst()
                .map(Rollout::toString);
    }
}
