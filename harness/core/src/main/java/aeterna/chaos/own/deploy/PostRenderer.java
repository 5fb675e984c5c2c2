package aeterna.chaos.own.deploy;

import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.yaml.Yaml;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The program through which Helm passes a chart's objects. It substitutes the images that the nodes have. */
public final class PostRenderer {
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
        System.out.write(render(text, substitutes).getBytes(StandardCharsets.UTF_8));
        System.out.flush();
    }

    static String render(String text, Map<String, String> substitutes) {
        return KubeObjects.flatten(Yaml.parseAll("the rendered chart", text)).stream()
                .map(object -> HelmHooks.isAnyHook(object) ? object : RunningTask.withoutExpiry(object))
                .map(object -> CustomManifests.withImages(object, substitutes).document())
                .collect(Collectors.joining("---\n"));
    }

    /** The JVM's own logging is off, because it would go to the standard output. */
    static Invocation invocation(Map<String, String> substitutes) {
        var classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(entry -> new File(entry).getAbsolutePath())
                .collect(Collectors.joining(File.pathSeparator));
        return Invocation.of(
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
    }
}
