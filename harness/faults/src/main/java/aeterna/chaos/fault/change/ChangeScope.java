package aeterna.chaos.fault.change;

import aeterna.chaos.cluster.ClusterObjects;
import aeterna.chaos.cluster.ObjectId;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** The objects that a change may touch: those that it names, and everything in some namespaces. */
public record ChangeScope(List<ObjectId> named, List<String> namespaces) {
    /** These change by themselves, or cannot be restored from their manifests. */
    private static final Set<String> UNTRACKED = Set.of(
            "Pod",
            "Event",
            "Endpoints",
            "EndpointSlice",
            "Lease",
            "ReplicaSet",
            "ControllerRevision",
            "PersistentVolumeClaim");

    static ChangeScope of(Collection<ObjectId> named) {
        return new ChangeScope(List.copyOf(named), List.of());
    }

    /** Those that exist now. */
    Map<ObjectId, ObjectNode> read(ClusterObjects objects) {
        var found = new LinkedHashMap<ObjectId, ObjectNode>();
        named.forEach(id -> objects.read(id).ifPresent(object -> found.put(id, object)));
        namespaces.forEach(namespace -> objects.list(namespace, UNTRACKED).stream()
                .filter(object -> !ObjectBackup.isBackup(object))
                .forEach(object -> found.put(ObjectId.of(object), object)));
        return found;
    }

    /** The objects that differ. One that only controllers write, such as a leader's lock, counts only if it is named. */
    List<ObjectId> changed(Map<ObjectId, ObjectNode> before, Map<ObjectId, ObjectNode> now) {
        return Stream.concat(before.keySet().stream(), now.keySet().stream())
                .distinct()
                .filter(id -> DesiredState.differs(before.get(id), now.get(id)))
                // A finished Job may expire at any time, and would run again if it were restored.
                .filter(id -> now.containsKey(id) || !id.kind().equals("Job"))
                .filter(id -> named.contains(id)
                        || DesiredState.isWrittenByUser(before.get(id))
                        || DesiredState.isWrittenByUser(now.get(id)))
                .toList();
    }
}
