package aeterna.chaos.cluster.docker.testbed;

import aeterna.chaos.model.testbed.Image;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The recipe for new testbeds. It also identifies a reusable testbed without resolving any image.
 *
 * @param netops the image of the helper that controls and inspects nodes
 * @param helpers ensures that this image is present; it may be newer than a reused testbed
 * @param nodeImages the node images that a reusable testbed may have
 * @param fingerprint changes with the recipe of any image or add-on
 * @param materials pulls or builds the images; called only when a testbed is created
 * @param withOurNode the same with this project's node image; empty if the user asked for upstream's
 */
public record Blueprint(
        Distribution distribution,
        String netops,
        Runnable helpers,
        Set<String> nodeImages,
        String fingerprint,
        Supplier<Materials> materials,
        Optional<Supplier<Materials>> withOurNode) {
    public Blueprint {
        nodeImages = Set.copyOf(nodeImages);
    }

    /**
     * The images and files for a new testbed.
     *
     * @param node the upstream node image, or a compatible substitute
     * @param registry serves images to the nodes
     * @param sandbox the pause image
     * @param inCluster the add-ons' images, {@code sandbox} among them
     * @param addOns manifests of CoreDNS and storage, rendered
     * @param withVolumes whether the add-ons include the volume provisioner
     * @param netops the program that mounts the volumes in each node
     */
    public record Materials(
            Image node,
            Image registry,
            Image sandbox,
            List<Image> inCluster,
            List<String> addOns,
            boolean withVolumes,
            Path netops) {
        /** Where each node has its copy of netops. The storage provisioner's scripts use this path too. */
        public static final String NETOPS_IN_NODE = "/netops";

        public Materials {
            inCluster = List.copyOf(inCluster);
            addOns = List.copyOf(addOns);
        }
    }
}
