package aeterna.chaos.fault.change;

import aeterna.chaos.process.Invocation;
import aeterna.chaos.yaml.YamlText;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What Helm installs.
 *
 * @param arguments the chart and its values
 * @param postRenderer the program through which Helm passes the rendered objects; empty to leave them as they are
 */
public record HelmChart(List<String> arguments, Optional<Invocation> postRenderer) {
    private static final String PLUGIN = "aeterna-chaos";

    /** The same chart, as Helm should read it. A local chart has an absolute path. */
    HelmChart withoutReports(Path scratch) throws IOException {
        if (!arguments.get(0).startsWith(File.separator)) {
            return this;
        }
        var changed = new ArrayList<>(arguments);
        changed.set(
                0,
                new ChartDirectory(Path.of(arguments.get(0)))
                        .withoutReports(scratch)
                        .toString());
        return new HelmChart(changed, postRenderer);
    }

    /** Adds the chart to a command of Helm 3, which takes any program as a post-renderer. */
    Invocation addTo(Invocation helm) {
        return postRenderer.map(program -> addTo(helm, program.program())).orElseGet(() -> helm.and(arguments));
    }

    /**
     * Adds the chart to a command of Helm 4, which takes only a plugin.
     *
     * @param directory an empty directory for the plugin
     * @param plugins the user's plugin path, which a download may need
     */
    Invocation addTo(Invocation helm, Path directory, String plugins) throws IOException {
        if (postRenderer.isEmpty()) {
            return addTo(helm);
        }
        Files.writeString(
                Files.createDirectory(directory.resolve("post.renderer")).resolve("plugin.yaml"),
                """
                apiVersion: v1
                type: postrenderer/v1
                name: %s
                version: 1.0.0
                runtime: subprocess
                runtimeConfig: {platformCommand: [{command: %s}]}
                """.formatted(PLUGIN, YamlText.of(postRenderer.get().program())));
        return addTo(helm, PLUGIN).with("HELM_PLUGINS", directory + File.pathSeparator + plugins);
    }

    private Invocation addTo(Invocation helm, String renderer) {
        var program = postRenderer.orElseThrow();
        var command = helm.and(arguments)
                .and(List.of("--post-renderer", renderer))
                .and(program.command().stream()
                        .skip(1)
                        .map(argument -> "--post-renderer-args=" + argument)
                        .toList());
        for (var variable : program.environment().entrySet()) {
            command = command.with(variable.getKey(), variable.getValue());
        }
        return command;
    }
}
