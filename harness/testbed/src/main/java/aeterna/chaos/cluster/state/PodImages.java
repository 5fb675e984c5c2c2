package aeterna.chaos.cluster.state;

import aeterna.chaos.model.Node;
import aeterna.chaos.model.testbed.ImageReference;
import java.util.List;

/**
 * A pod, with what a node needs to pull its images.
 *
 * @param containers including the init containers
 * @param tolerations the keys of the taints that it tolerates; an empty key stands for all
 */
public record PodImages(
        PodStatus pod, List<ContainerImage> containers, List<String> pullSecrets, List<String> tolerations) {
    /**
     * The image of one container.
     *
     * @param reference as in the pod's spec
     * @param id as the node reports it; empty until the container is created
     * @param waiting the reason and the message of a waiting container; otherwise empty
     */
    public record ContainerImage(String reference, String id, String waiting) {}

    /** The normalized references of its containers. */
    public List<String> references() {
        return containers.stream()
                .map(container -> ImageReference.normalized(container.reference()))
                .toList();
    }

    /** Whether the pod is on that node, or the node's taints allow its replacement there. */
    public boolean mayRunOn(Node node) {
        return pod.node().equals(node.name())
                || tolerations.contains("")
                || node.taints().stream().allMatch(taint -> tolerations.contains(taint.split("[=:]", 2)[0]));
    }
}
