package aeterna.chaos.cluster.docker;

import aeterna.chaos.model.Image;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * What new testbeds are made of, and by what a warm one is recognized without asking for any image.
 *
 * @param distribution what runs on the nodes
 * @param netops our image that acts on machines and looks into them
 * @param helpers sees to it that this image is in the engine: it is no part of a testbed, and may be newer than a warm one
 * @param nodeImages the node images that a warm testbed may have been made of
 * @param fingerprint changes whenever the recipe of any image or add-on does
 * @param materials gets the images, building them if need be; asked only when a testbed is made
 */
public record Blueprint(
        Distribution distribution,
        String netops,
        Runnable helpers,
        Set<String> nodeImages,
        String fingerprint,
        Supplier<Materials> materials) {
    public Blueprint {
        nodeImages = Set.copyOf(nodeImages);
    }

    /**
     * What is needed to make one.
     *
     * @param node the distribution's image of a node, or ours that honours its contract
     * @param registry serves images to the nodes
     * @param sandbox what holds the namespaces of a pod, and runs before anything else in it
     * @param inCluster what pods of the add-ons run, {@code sandbox} among them
     * @param addOns manifests of CoreDNS, metrics and storage, filled
     * @param netops the program that mounts the volumes in each node
     */
    public record Materials(
            Image node, Image registry, Image sandbox, List<Image> inCluster, List<String> addOns, Path netops) {
        /** Where each node has its copy of netops. The storage provisioner's scripts use this path too. */
        public static final String NETOPS_IN_NODE = "/netops";

        public Materials {
            inCluster = List.copyOf(inCluster);
            addOns = List.copyOf(addOns);
        }
    }
}
