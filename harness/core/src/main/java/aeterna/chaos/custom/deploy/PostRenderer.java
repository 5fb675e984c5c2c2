package aeterna.chaos.custom.deploy;

import aeterna.chaos.fault.change.ExpiringJobs;
import aeterna.chaos.format.JsonText;
import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.stackfile.TestChanges;
import aeterna.chaos.yaml.Yaml;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The program through which Helm passes a chart's objects. It substitutes the images of the nodes, omits objects, and applies a fix. */
public final class PostRenderer {
    private static final String PATCHES = "CHAOS_FIX_PATCHES";
    private static final String NAMESPACE = "CHAOS_FIX_NAMESPACE";

    private static final String OMITTED = "CHAOS_OMITTED";

    private PostRenderer() {}

    /**
     * Copies the objects from the standard input to the standard output.
     *
     * @param arguments pairs of a reference as written and its substitute
     */
    public static void main(String[] arguments) throws IOException {
        var substitutes = new TreeMap<String, String>();
        for (int i = 0; i < arguments.length; i += 2) {
            substitutes.put(arguments[i], arguments[i + 1]);
        }
        var text = new String(System.in.readAllBytes(), StandardCharsets.UTF_8);
        var omitted = Objects.toString(System.getenv(OMITTED), "").lines().toList();
        var objects = TestChanges.without(omitted, KubeObjects.flatten(Yaml.parseAll("the rendered chart", text)));
        var patches = System.getenv(PATCHES);
        if (patches != null) {
            objects = JsonText.read(patches, ManifestPatches.class).appliedTo(objects, System.getenv(NAMESPACE));
        }
        System.out.write(render(objects, substitutes).getBytes(StandardCharsets.UTF_8));
        System.out.flush();
    }

    private static String render(List<Yaml> objects, Map<String, String> substitutes) {
        return objects.stream()
                .map(object -> HelmHooks.isAnyHook(object) ? object : ExpiringJobs.kept(object))
                .map(object -> CustomManifests.withImages(object, substitutes).document())
                .collect(Collectors.joining("---\n"));
    }

    /** The program for a chart of the stack file. */
    static Invocation invocation(Map<String, String> substitutes, RenderedSource chart) {
        return invocation(substitutes, chart.patches(), chart.releaseNamespace())
                .with(OMITTED, String.join("\n", chart.changes().omitted()));
    }

    /** The program for a chart that may have a fix, and whose release is in that namespace. */
    static Invocation invocation(Map<String, String> substitutes, ManifestPatches fix, String namespace) {
        var classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(entry -> new File(entry).getAbsolutePath())
                .collect(Collectors.joining(File.pathSeparator));
        // The JVM's own logging is off, because it would go to the standard output.
        var program = Invocation.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xlog:disable",
                        "-XX:TieredStopAtLevel=1",
                        PostRenderer.class.getName())
                .and(substitutes.entrySet().stream()
                        .flatMap(image -> Stream.of(image.getKey(), image.getValue()))
                        .toList())
                .with("CLASSPATH", classPath)
                .with("JAVA_TOOL_OPTIONS", "")
                .with("JDK_JAVA_OPTIONS", "");
        return fix.patches().isEmpty()
                ? program
                : program.with(PATCHES, JsonText.write(fix)).with(NAMESPACE, namespace);
    }
}
