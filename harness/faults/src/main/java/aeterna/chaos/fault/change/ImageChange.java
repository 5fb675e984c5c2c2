package aeterna.chaos.fault.change;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.testbed.ImageReference;
import aeterna.chaos.time.Timekeeper;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sets the image of one container of a workload.
 *
 * @param container empty if the pods have only one
 */
public record ImageChange(
        Cluster cluster, ChangeSource source, ObjectId workload, Optional<String> container, String image)
        implements ChangeAction {
    /** The workload that owns a pod. */
    public static ObjectId workloadOf(PodStatus pod) {
        var id = new ObjectId("apps/v1", pod.controllerKind(), pod.namespace(), pod.controller());
        if (!id.isWorkload()) {
            throw new Problem(
                    pod.id() + " does not belong to a Deployment, StatefulSet or DaemonSet",
                    "Change the image in its owner's manifest, and use the fault apply.");
        }
        return id;
    }

    @Override
    public ChangeScope scope() {
        return ChangeScope.of(List.of(workload));
    }

    @Override
    public void perform(Timekeeper time) {
        var object = cluster.objects()
                .read(workload)
                .orElseThrow(() -> new Problem(workload + " does not exist", "Check the target."));
        var chosen = containerIn(object.at("/spec/template/spec"));
        var reference = source.images().getOrDefault(image, image);
        if (!ImageReference.normalized(reference)
                .equals(ImageReference.normalized(chosen.path("image").asString()))) {
            chosen.put("image", reference).put("imagePullPolicy", "IfNotPresent");
            cluster.objects().put(object);
        }
    }

    private ObjectNode containerIn(JsonNode pod) {
        var all = Stream.of("containers", "initContainers")
                .flatMap(kind -> pod.path(kind).valueStream())
                .toList();
        var names = all.stream().map(one -> one.path("name").asString()).toList();
        int index = container.map(names::indexOf).orElse(pod.path("containers").size() == 1 ? 0 : -1);
        if (index < 0) {
            throw new Problem(
                    workload
                            + container
                                    .map(name -> " has no container '" + name + "'")
                                    .orElse(" has several containers"),
                    "Set 'container' to one of: " + String.join(", ", names) + ".");
        }
        return (ObjectNode) all.get(index);
    }
}
