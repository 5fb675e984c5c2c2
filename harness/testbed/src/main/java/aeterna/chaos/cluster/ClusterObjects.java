package aeterna.chaos.cluster;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** Whole objects of any kind. A failed request always throws, so that a rollback never mistakes it for a missing object. */
public interface ClusterObjects {
    /** Empty if the object or its kind does not exist. */
    Optional<ObjectNode> read(ObjectId id);

    /** The objects of a namespace that can be updated, except those of the given built-in kinds. */
    List<ObjectNode> list(String namespace, Set<String> exceptKinds);

    /** Creates an object, or replaces its current version. */
    void put(ObjectNode object);

    /** Sets those fields of an object's status. */
    void patchStatus(ObjectId id, ObjectNode fields);

    /** Deletes an object and its dependents, without waiting. A missing object is ignored. */
    void delete(ObjectId id);
}
