package aeterna.chaos.stackfile;

import aeterna.chaos.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * How a stack file builds its images.
 *
 * @param external the keys of the images that are not built from the repository
 * @param noCode whether the repository has the code of no image
 */
public record BuildSection(List<ImageBuild> builds, List<Yaml> external, boolean noCode) {
    public static final BuildSection ABSENT = new BuildSection(List.of(), List.of(), false);

    static final Set<String> KEYS = Set.of("context", "dockerfile", "target", "args", "run", "untracked");

    private static final String NONE = "none";

    static BuildSection read(Section file, Path directory) {
        if (!file.has("build")) {
            return ABSENT;
        }
        var value = file.get("build");
        if (!file.has("deploy")) {
            throw value.problem("'build' needs 'deploy'", "Remove it, or let the harness deploy the stack.");
        }
        if (value.is(NONE)) {
            return new BuildSection(List.of(), List.of(), true);
        }
        if (!value.isMapping() || value.map().isEmpty()) {
            throw value.problem(
                    "'build' must map images to their builds",
                    "Write it as build: {acme/shop: {context: .}}, or as build: none.");
        }
        var builds = new ArrayList<ImageBuild>();
        var external = new ArrayList<Yaml>();
        value.map().forEach((image, entry) -> {
            if (entry.is(NONE)) {
                external.add(value.key(image));
            } else {
                builds.add(entry(value.key(image), entry, directory));
            }
        });
        return new BuildSection(List.copyOf(builds), List.copyOf(external), false);
    }

    private static ImageBuild entry(Yaml image, Yaml value, Path directory) {
        if (!value.isMapping()) {
            throw image.problem(
                    "the build of " + image.text() + " must be a mapping or none", "Write it as {context: .}.");
        }
        var entry = Section.of(value, KEYS);
        var context =
                entry.find("context").map(path -> resolve(directory, path)).orElse(directory);
        if (!Files.isDirectory(context)) {
            throw value.problem(context + " is not a directory", "'context' is relative to the stack file.");
        }
        var command = entry.find("run").map(Yaml::text);
        var dockerfile = entry.find("dockerfile").map(Yaml::text).orElse("Dockerfile");
        if (command.isPresent()) {
            var ignored =
                    Stream.of("dockerfile", "target", "args").filter(entry::has).findFirst();
            if (ignored.isPresent()) {
                throw entry.get(ignored.get())
                        .problem("'" + ignored.get() + "' does not apply to 'run'", "Remove one of them.");
            }
        } else {
            var path =
                    entry.find("dockerfile").map(name -> resolve(context, name)).orElse(context.resolve(dockerfile));
            if (!Files.isRegularFile(path)) {
                throw value.problem(
                        path + " does not exist", "Set 'dockerfile' relative to the context, or build with 'run'.");
            }
        }
        for (var path : entry.list("untracked")) {
            var resolved = resolve(context, path);
            if (!resolved.startsWith(context)
                    || resolved.equals(context)
                    || Path.of(path.text()).isAbsolute()) {
                throw path.problem("'" + path.text() + "' is not inside the context", "Use a path relative to it.");
            }
        }
        return new ImageBuild(
                image,
                context,
                dockerfile,
                entry.find("target").map(Yaml::text),
                entry.find("args").map(Yaml::textMap).orElse(Map.of()),
                command,
                entry.list("untracked").stream().map(Yaml::text).toList(),
                false,
                false);
    }

    private static Path resolve(Path base, Yaml path) {
        try {
            return base.resolve(path.text()).normalize();
        } catch (InvalidPathException invalid) {
            throw path.problem("invalid path: " + invalid.getReason(), "Specify a file or directory.");
        }
    }
}
