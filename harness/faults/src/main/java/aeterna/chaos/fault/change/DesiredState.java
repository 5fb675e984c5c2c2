package aeterna.chaos.fault.change;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Compares objects without the fields that the cluster maintains. Null stands for an object that does not exist. */
final class DesiredState {
    private static final List<String> BOOKKEEPING = List.of(
            "deployment.kubernetes.io/revision",
            "deprecated.daemonset.template.generation",
            "kubectl.kubernetes.io/last-applied-configuration");
    private static final Pattern USER_TOOLS = Pattern.compile("aeterna-chaos|helm|kubectl.*");

    private DesiredState() {}

    static boolean differs(ObjectNode before, ObjectNode now) {
        if (before == null || now == null) {
            return before != null || now != null;
        }
        var autoscaled = managers(now)
                .anyMatch(manager -> manager.path("subresource").asString("").equals("scale") && !isUser(manager));
        return !of(before, autoscaled).equals(of(now, autoscaled));
    }

    private static ObjectNode of(ObjectNode object, boolean autoscaled) {
        var state = object.deepCopy();
        state.remove("status");
        state.withObject("metadata")
                .retain("labels", "annotations", "deletionTimestamp")
                .withObject("annotations")
                .remove(BOOKKEEPING);
        if (state.path("kind").asString("").equals("Job")) {
            // These labels are generated for each new Job.
            state.findParents("controller-uid")
                    .forEach(labels -> ((ObjectNode) labels)
                            .remove(List.of("controller-uid", "batch.kubernetes.io/controller-uid")));
            state.withObject("spec").remove("selector");
        }
        if (autoscaled) {
            state.withObject("spec").remove("replicas");
        }
        return state;
    }

    /** An object without any field has no manager. */
    static boolean isWrittenByUser(ObjectNode object) {
        return object != null
                && (managers(object).findAny().isEmpty() || managers(object).anyMatch(DesiredState::isUser));
    }

    private static Stream<JsonNode> managers(ObjectNode object) {
        return object.at("/metadata/managedFields").valueStream();
    }

    private static boolean isUser(JsonNode manager) {
        return USER_TOOLS.matcher(manager.path("manager").asString("")).matches();
    }
}
