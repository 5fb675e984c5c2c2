package aeterna.chaos.doctor;

import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;

/**
 * An estimate of the memory and the disk that a command adds to a testbed, in GiB.
 *
 * @param nodes the number of nodes of the testbed
 * @param images those of the stack that the testbed does not run yet
 */
public record Footprint(int nodes, NodeKind kind, List<StackImage> images) {
    /** Memory of an idle node and its share of the control plane: {@code ./chaos bench up} measured 0.89 GiB for seven, rounded up. */
    private static final double MEMORY_OF_NODE = 0.15;

    /** Disk of a node and of the add-ons' images on it, as {@code du} of the volumes of an idle testbed shows. */
    private static final double DISK_OF_NODE = 0.15;

    /** Memory of upstream's k3s, by its documentation ("Resource Profiling"): about 1.5 GB for a server and 275 MB for an agent. */
    private static final double MEMORY_OF_UPSTREAM_SERVER = 1.4;

    private static final double MEMORY_OF_UPSTREAM_AGENT = 0.26;

    /** Not measured. */
    private static final double DISK_OF_UPSTREAM_NODE = 0.3;

    /** Memory of the pods of one image. Aeterna's stack has 14, and uses 1.55 in steady state and up to 2.5 during startup. */
    private static final double MEMORY_OF_IMAGE = 0.18;

    /** The average over Aeterna's stack. */
    private static final double SIZE_OF_IMAGE = 0.085;

    /** This and the next are estimates: upstream's images were not measured. */
    private static final double MEMORY_OF_UPSTREAM_IMAGE = 0.28;

    private static final double SIZE_OF_UPSTREAM_IMAGE = 0.11;

    /** Every worker has every image, both packed and unpacked. The control plane's share stands for the registry and the data. */
    private static final double COPIES_OF_UPSTREAM_IMAGE = 1.4;

    /** Ours share their base layers: {@code du} shows 1.1 on each node for Aeterna's images, whose sizes add up to 1.2. */
    private static final double COPIES_OF_IMAGE = 0.9;

    public Footprint {
        images = List.copyOf(images);
    }

    /** What the nodes themselves add. */
    public enum NodeKind {
        /** Nothing, because the testbed is reused. */
        RUNNING,
        OURS,
        UPSTREAM
    }

    /**
     * One image of a stack.
     *
     * @param upstream false if this project builds it
     * @param size empty if Docker does not have it yet
     */
    public record StackImage(boolean upstream, OptionalDouble size) {
        private double disk(int nodes) {
            double usual = upstream ? SIZE_OF_UPSTREAM_IMAGE : SIZE_OF_IMAGE;
            double copies = nodes * (upstream ? COPIES_OF_UPSTREAM_IMAGE : COPIES_OF_IMAGE);
            return copies * size.orElse(usual) + (size.isEmpty() ? usual : 0);
        }
    }

    double memory() {
        double ofNodes = switch (kind) {
            case RUNNING -> 0;
            case OURS -> nodes * MEMORY_OF_NODE;
            case UPSTREAM -> MEMORY_OF_UPSTREAM_SERVER + (nodes - 1) * MEMORY_OF_UPSTREAM_AGENT;
        };
        return ofNodes
                + images.stream()
                        .mapToDouble(image -> image.upstream() ? MEMORY_OF_UPSTREAM_IMAGE : MEMORY_OF_IMAGE)
                        .sum();
    }

    double disk() {
        double ofNode = switch (kind) {
            case RUNNING -> 0;
            case OURS -> DISK_OF_NODE;
            case UPSTREAM -> DISK_OF_UPSTREAM_NODE;
        };
        return nodes * ofNode
                + images.stream().mapToDouble(image -> image.disk(nodes)).sum();
    }

    /** Both amounts, as text. */
    public String text() {
        return String.format(Locale.ROOT, "%.1f GiB of memory, %.1f GiB of disk", memory(), disk());
    }
}
