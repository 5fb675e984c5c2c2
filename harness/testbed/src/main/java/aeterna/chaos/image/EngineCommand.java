package aeterna.chaos.image;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.ImageReference;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Output;
import aeterna.chaos.process.Programs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Drives the container runtime through the {@code docker} CLI, which every setup has. */
record EngineCommand(Programs programs) {
    /** Where images without a registry's name come from. */
    static final String HUB = "registry-1.docker.io";

    private static final String HERE = "localhost/";

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** The references of all local images, from one call. */
    Set<String> references() {
        Output listed =
                ask("image", "ls", "--digests", "--format", "{{.Repository}}:{{.Tag}} {{.Repository}}@{{.Digest}}");
        return listed.out()
                .lines()
                .flatMap(line -> List.of(line.split(" ")).stream())
                .filter(reference -> !reference.contains("<none>"))
                .flatMap(reference -> Stream.of(reference, shortened(reference)))
                .collect(Collectors.toSet());
    }

    /** Podman names a registry before every image: localhost where there is none. */
    private static String shortened(String reference) {
        return ImageReference.normalized(reference.startsWith(HERE) ? reference.substring(HERE.length()) : reference);
    }

    /** Where the engine keeps images, if it tells: Podman's own command does not. */
    Optional<Path> root() {
        return Optional.of(programs.capture(Invocation.of("docker", "info", "--format", "{{.DockerRootDir}}")
                                .atMost(TIMEOUT))
                        .out())
                .filter(root -> root.startsWith("/"))
                .map(Path::of);
    }

    /** Copies a file out of an image, without running anything of it. */
    void copy(String reference, String path, Path to) {
        // An image from scratch may name no command, and a container needs one.
        var container = ask("create", reference, "none").out().strip();
        try {
            ask("cp", container + ":" + path, to.toString());
        } finally {
            ask("rm", container);
        }
    }

    /** Pulls once, and returns Docker's message if that fails. */
    Optional<String> pull(String reference, HubMirror mirror, Progress progress) {
        var step = progress.begin("pulling " + reference, Duration.ZERO);
        var layers = new HashSet<String>();
        var complete = new HashSet<String>();
        var last = new String[] {""};
        var source = mirror.source(reference);
        int exitCode = programs.run(Invocation.of("docker", "pull", source), line -> {
            last[0] = line;
            String layer = line.substring(0, Math.max(0, line.indexOf(':')));
            if (line.endsWith("Pulling fs layer") || line.endsWith("Already exists")) {
                layers.add(layer);
            }
            if (line.endsWith("Pull complete") || line.endsWith("Already exists")) {
                complete.add(layer);
            }
            step.at(complete.size(), layers.size(), line);
        });
        if (exitCode != 0) {
            step.failed(last[0]);
            return Optional.of(last[0]);
        }
        // A digest cannot be given to an image as a name.
        if (!source.equals(reference) && !reference.contains("@")) {
            ask("tag", source, reference);
        }
        step.close();
        return Optional.empty();
    }

    private Output ask(String... arguments) {

        if (programs.find("docker").isEmpty()) {
            throw new Problem(
                    "the docker command is not installed",
                    "Install Docker (on Debian: apt-get install docker.io), or run ./chaos doctor --install as root.");
        }
        Output answer =
                programs.capture(Invocation.of("docker").and(List.of(arguments)).atMost(TIMEOUT));
        if (answer.ok()) {
            return answer;
        }
        String why = answer.err().lines().reduce((first, last) -> last).orElse("exit code " + answer.exitCode());
        if (answer.err().contains("permission denied")) {
            throw new Problem(
                    "access to Docker was denied: " + why,
                    "Add your user to the docker group (usermod -aG docker $USER, then log in again), or run as root.");
        }
        throw new Problem(
                "Docker does not respond: " + why,
                "Start Docker (systemctl start docker, or Docker Desktop), or run ./chaos doctor --install as root.");
    }

    /** The registry's host that an image is pulled from. */
    static String registryHost(String reference) {
        var registry = ImageReference.parse(reference).registry();
        return registry.equals("docker.io") ? HUB : registry;
    }
}
