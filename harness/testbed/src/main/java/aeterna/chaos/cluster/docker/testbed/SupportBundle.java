package aeterna.chaos.cluster.docker.testbed;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.testbed.Image;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The logs and the state of a testbed that could not be created, saved before it is removed. No Secret or kubeconfig is read. */
final class SupportBundle {
    static final int LOG_LINES = 500;

    private final Map<String, String> files = new TreeMap<>();

    /** A source that fails leaves its error in the file, because the testbed is known to be broken. */
    void add(String name, Supplier<String> source) {
        try {
            files.put(name, source.get());
        } catch (RuntimeException failed) {
            files.put(name, "not available: " + failed.getMessage());
        }
    }

    void addCluster(Cluster cluster) {
        add("nodes.txt", () -> lines(cluster.nodes()));
        add("events.txt", () -> lines(cluster.events(TestbedSelfTest.NAMESPACE)));
        add("pods.txt", () -> {
            var pods = cluster.pods();
            pods.forEach(pod -> add(
                    "pods/" + pod.name() + ".log", () -> cluster.log(pod.namespace(), pod.name(), false, LOG_LINES)));
            return lines(pods);
        });
    }

    private static String lines(List<?> items) {
        return items.stream().map(item -> item + "\n").collect(Collectors.joining());
    }

    /** Writes the bundle. The returned problem names it and, for upstream's node image, the alternative. */
    Problem attachTo(Problem failed, Image node, Path zip) {
        add("problem.txt", () -> failed.getMessage() + "\nnode image: " + node.reference() + "\n");
        return new Problem(failed.getMessage(), failed.remedy() + alternativeTo(node) + " " + write(zip), failed);
    }

    /** A sentence with a leading space; empty for this project's node image. */
    static String alternativeTo(Image node) {
        return node.flavour() == Image.Flavour.REAL
                ? " To use this project's node image instead of " + node.reference()
                        + ", repeat the command with `--image-source local-node` (Maven: -Dchaos.images=local-node)."
                : "";
    }

    private String write(Path zip) {
        try (var out = new ZipOutputStream(Files.newOutputStream(zip))) {
            for (var file : files.entrySet()) {
                out.putNextEntry(new ZipEntry(file.getKey()));
                out.write(file.getValue().getBytes(StandardCharsets.UTF_8));
            }
            return "The support bundle is " + zip + ".";
        } catch (IOException failed) {
            return "The support bundle could not be written: " + failed.getMessage() + ".";
        }
    }
}
