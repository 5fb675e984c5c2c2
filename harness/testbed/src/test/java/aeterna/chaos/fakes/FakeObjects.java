package aeterna.chaos.fakes;

import aeterna.chaos.cluster.ClusterObjects;
import aeterna.chaos.cluster.ObjectId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/** Objects in memory. Each write changes the fields that a cluster maintains. */
public final class FakeObjects implements ClusterObjects {
    public final Map<ObjectId, ObjectNode> all = new LinkedHashMap<>();
    public Consumer<ObjectId> beforeWrite = id -> {};
    public Consumer<ObjectId> beforeDelete = id -> {};
    private int version;

    @Override
    public Optional<ObjectNode> read(ObjectId id) {
        return Optional.ofNullable(all.get(id)).map(ObjectNode::deepCopy);
    }

    @Override
    public List<ObjectNode> list(String namespace, Set<String> exceptKinds) {
        return all.keySet().stream()
                .filter(id -> id.namespace().equals(namespace) && !exceptKinds.contains(id.kind()))
                .flatMap(id -> read(id).stream())
                .toList();
    }

    @Override
    public void put(ObjectNode object) {
        beforeWrite.accept(ObjectId.of(object));
        var stored = object.deepCopy();
        stored.withObject("metadata").put("resourceVersion", ++version);
        all.put(ObjectId.of(object), stored);
    }

    @Override
    public void patchStatus(ObjectId id, ObjectNode fields) {
        all.get(id).withObject("status").setAll(fields);
    }

    @Override
    public void delete(ObjectId id) {
        if (all.containsKey(id)) {
            beforeDelete.accept(id);
        }
        all.remove(id);
    }
}
