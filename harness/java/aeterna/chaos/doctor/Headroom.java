package aeterna.chaos.doctor;

import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;

/** Whether a testbed fits on this machine, looked at before anything of it is started. */
public final class Headroom {
    private static final double GIB = 1024.0 * 1024 * 1024;

    /** Memory of an idle node and its share of the control plane: {@code ./chaos bench up} measured 0.89 GiB for seven, rounded up. */
    private static final double MEMORY_OF_NODE = 0.15;

    /**
     * Memory of the stack: {@code docker stats} showed 2.45 GiB of seven nodes with it, just steady, 0.9 of them the
     * nodes'; starts need more.
     */
    private static final double MEMORY_OF_STACK = 2.5;

    /** Disk of a node and of the add-ons' images on it, as {@code du} of the volumes of an idle testbed shows. */
    private static final double DISK_OF_NODE = 0.15;

    /**
     * Disk of the stack's images on the nodes that run them, and of its data: 3.0 GiB by {@code du} of the volumes,
     * on top of the nodes.
     */
    private static final double DISK_OF_STACK = 3;

    /** Memory of upstream's k3s, by its documentation ("Resource Profiling"): about 1.5 GB for a server and 275 MB for an agent. */
    private static final double MEMORY_OF_UPSTREAM_SERVER = 1.4;

    private static final double MEMORY_OF_UPSTREAM_AGENT = 0.26;

    /** This and the next three are estimates: upstream's images were not measured. */
    private static final double MEMORY_OF_UPSTREAM_STACK = 4;

    private static final double DISK_OF_UPSTREAM_NODE = 0.3;

    /** Each image is in the testbed's registry, and both packed and unpacked on every node that runs it. */
    private static final double DISK_OF_UPSTREAM_STACK = 7;

    private static final double DISK_OF_PULLS = 3;

    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private final Host host;

    /**
     * How much of a testbed runs upstream's images, which are larger than ours.
     *
     * @param nodes whether the nodes do
     * @param stack the share of the stack's images that are upstream's, of those that can be: 0 to 1
     * @param unpulled the share, of the same, that has yet to be pulled
     */
    public record UpstreamShare(boolean nodes, double stack, double unpulled) {
        /** All images are ours. */
        public static final UpstreamShare NONE = new UpstreamShare(false, 0, 0);
    }

    public Headroom(Host host) {
        this.host = host;
    }

    /** As {@link #require(int, boolean, UpstreamShare)}, with our images. */
    public void require(int nodes, boolean stack) {
        require(nodes, stack, UpstreamShare.NONE);
    }

    /**
     * Refuses when there is too little memory or disk; what cannot be seen, because the engine runs elsewhere, is not judged.
     *
     * @param nodes how many there shall be
     * @param stack whether the stack shall be deployed on them
     */
    public void require(int nodes, boolean stack, UpstreamShare upstream) {
        if (!new DockerDaemonCheck(host).here()) {
            return;
        }
        var what = nodes + " nodes" + (stack ? " with the stack" : "");
        memory(memoryOf(nodes, stack, upstream), what, upstream);
        disk(diskOf(nodes, stack, upstream), what, upstream);
    }

    /** What a testbed of so many nodes takes with our images, with the stack or without. */
    public static String needed(int nodes, boolean stack) {
        return needed(nodes, stack, UpstreamShare.NONE);
    }

    /** The same with some of upstream's images. */
    public static String needed(int nodes, boolean stack, UpstreamShare upstream) {
        return String.format(
                Locale.ROOT,
                "%.1f GiB of memory, %.1f GiB of disk",
                memoryOf(nodes, stack, upstream),
                diskOf(nodes, stack, upstream));
    }

    private static double memoryOf(int nodes, boolean stack, UpstreamShare upstream) {
        double ofNodes = upstream.nodes()
                ? MEMORY_OF_UPSTREAM_SERVER + (nodes - 1) * MEMORY_OF_UPSTREAM_AGENT
                : nodes * MEMORY_OF_NODE;
        return ofNodes + (stack ? between(MEMORY_OF_STACK, MEMORY_OF_UPSTREAM_STACK, upstream.stack()) : 0);
    }

    private static double diskOf(int nodes, boolean stack, UpstreamShare upstream) {
        double ofStack =
                between(DISK_OF_STACK, DISK_OF_UPSTREAM_STACK, upstream.stack()) + upstream.unpulled() * DISK_OF_PULLS;
        return nodes * (upstream.nodes() ? DISK_OF_UPSTREAM_NODE : DISK_OF_NODE) + (stack ? ofStack : 0);
    }

    private static double between(double ours, double upstreams, double share) {
        return ours + share * (upstreams - ours);
    }

    private void memory(double needed, String what, UpstreamShare upstream) {
        host.read("/proc/meminfo").stream()
                .flatMap(String::lines)
                .filter(line -> line.startsWith("MemAvailable:"))
                .mapToDouble(line -> Double.parseDouble(line.replaceAll("\\D", "")) * 1024 / GIB)
                .filter(available -> available < needed)
                .findFirst()
                .ifPresent(available -> {
                    throw tooLittle("memory", available, "available (/proc/meminfo)", needed, what, upstream);
                });
    }

    private void disk(double needed, String what, UpstreamShare upstream) {
        var answer = host.programs()
                .capture(Invocation.of("docker", "info", "--format", "{{.DockerRootDir}}")
                        .atMost(PATIENCE));
        var root = Path.of(answer.ok() ? answer.out().strip() : "");
        if (!root.isAbsolute() || !Files.isDirectory(root)) {
            return;
        }
        try {
            double free = Files.getFileStore(root).getUsableSpace() / GIB;
            if (free < needed) {
                throw tooLittle("disk", free, "free in Docker's " + root, needed, what, upstream);
            }
        } catch (IOException unreadable) {
            throw new Problem(
                    "the free space of " + root + " cannot be read: " + unreadable.getMessage(),
                    "Check that the disk is mounted and healthy.",
                    unreadable);
        }
    }

    private static Problem tooLittle(
            String of, double there, String where, double needed, String what, UpstreamShare upstream) {
        boolean ours = upstream.equals(UpstreamShare.NONE);
        return new Problem(
                String.format(
                        Locale.ROOT,
                        "not enough %s for %s: %.1f GiB are %s, %.1f GiB are needed (%s)",
                        of,
                        what,
                        there,
                        where,
                        needed,
                        ours ? "as measured by ./chaos bench" : "as estimated for upstream images"),
                "Free some, or use a smaller topology (--topology two-zones)"
                        + (ours ? "" : " or the smaller substitute images (--images offline)")
                        + ". Nothing was started.");
    }
}
