package aeterna.chaos.cluster.kube;

import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Mark;
import aeterna.chaos.model.Problem;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import tools.jackson.databind.json.JsonMapper;

/**
 * Keeps containers down by making the names of their images invalid. The kubelet then pulls nothing, and counts no crash against the
 * real image, so no back-off delays the restart.
 */
record FailedPods(KubernetesClient client) {
    /** No image name may contain an exclamation mark. The real name follows it. */
    private static final String PREFIX = Mark.WORD + "-failed!";

    void fail(PodStatus target, String tag) {
        var pod = PodReader.find(client, target.namespace(), target.name())
                .filter(found -> found.getMetadata().getUid().equals(target.uid()))
                .orElseThrow(() -> new Problem(
                        target.id() + " no longer exists", "Run the experiment again when the stack is steady."));
        patch(pod, tag, image -> PREFIX + real(image));
    }

    void restore(String tag) {
        client.pods()
                .inAnyNamespace()
                .withLabel(Mark.LABEL, tag)
                .list()
                .getItems()
                .forEach(pod -> patch(pod, null, FailedPods::real));
    }

    private static String real(String image) {
        return image.startsWith(PREFIX) ? image.substring(PREFIX.length()) : image;
    }

    /** Sets the images and the label in one request. A null tag removes the label. The UID protects a replacement of the same name. */
    private void patch(Pod pod, String tag, UnaryOperator<String> image) {
        var spec = new HashMap<String, Object>();
        spec.put("containers", images(pod.getSpec().getContainers(), image));
        var sidecars = PodReader.sidecars(pod);
        if (!sidecars.isEmpty()) {
            spec.put("initContainers", images(sidecars, image));
        }
        var metadata = Map.of("uid", pod.getMetadata().getUid(), "labels", Collections.singletonMap(Mark.LABEL, tag));
        client.pods()
                .inNamespace(pod.getMetadata().getNamespace())
                .withName(pod.getMetadata().getName())
                .patch(
                        PatchContext.of(PatchType.STRATEGIC_MERGE),
                        JsonMapper.shared().writeValueAsString(Map.of("metadata", metadata, "spec", spec)));
    }

    private static List<Map<String, String>> images(List<Container> containers, UnaryOperator<String> image) {
        return containers.stream()
                .map(container -> Map.of("name", container.getName(), "image", image.apply(container.getImage())))
                .toList();
    }
}
