package aeterna.chaos.aeterna.deploy;

import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.custom.deploy.UnmodifiedChart;
import aeterna.chaos.model.Problem;
import aeterna.chaos.plan.ReleaseChart;
import aeterna.chaos.process.Programs;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A release of Aeterna: its chart, with the user's values and those that connect it to the testbed.
 *
 * @param validKey whether the chart generates an encryption key that the server accepts. Otherwise the testbed supplies one
 */
public record AeternaRelease(UnmodifiedChart chart, boolean validKey) {
    /** The objects of the harness's manifests whose place the chart takes, as {@code Kind/name}. */
    static final Set<String> REPLACED = Set.of(
            "ConfigMap/aeterna",
            "Deployment/aeterna",
            "HorizontalPodAutoscaler/aeterna",
            "Job/aeterna-migration",
            "PodDisruptionBudget/aeterna",
            "Service/aeterna");

    private static final String NAME = "aeterna";
    private static final int KEY_BYTES = 32;

    /**
     * Renders and checks a chart, without Docker or a cluster.
     *
     * @param image the server's image, with a tag; empty for the one that the chart and its values name
     * @param stack the directory {@code stack/}
     */
    public static AeternaRelease read(ReleaseChart wanted, Optional<String> image, Path stack, Programs programs) {
        var values = new ArrayList<>(wanted.values());
        values.add(stack.resolve("release/values.yaml"));
        image.map(AeternaRelease::imageValues).ifPresent(values::add);
        var chart = new UnmodifiedChart(wanted.path(), List.copyOf(values), NAME, programs);
        if (server(chart).isEmpty() || object(chart, "Service").isEmpty()) {
            throw new Problem(
                    wanted.path()
                            + " is not Aeterna's chart: it does not render a Service, a Deployment and a container named aeterna",
                    "Specify charts/aeterna of Aeterna's repository. Test other charts with a stack file: see `./chaos init`.");
        }
        var validKey = chart.objects().stream().anyMatch(AeternaRelease::isValidKey);
        if (!validKey) {
            values.add(stack.resolve("release/key.yaml"));
            chart = new UnmodifiedChart(wanted.path(), values, NAME, programs);
        }
        var release = new AeternaRelease(chart, validKey);
        if (image.isPresent() && !image.get().equals(release.image())) {
            throw new Problem(
                    wanted.path() + " runs " + release.image() + ", although its value aeterna.image is " + image.get(),
                    "Set the image in a values file, and omit --image.");
        }
        return release;
    }

    /** Writes a file, because Helm's {@code --set} would turn a tag such as 123 into a number. */
    private static Path imageValues(String image) {
        var colon = image.lastIndexOf(':');
        try {
            var file = Files.createTempFile("aeterna-chaos-image", ".yaml");
            file.toFile().deleteOnExit();
            return Files.writeString(file, """
                    global: {imageRegistry: ""}
                    aeterna: {image: {repository: "%s", tag: "%s"}}
                    """.formatted(image.substring(0, colon), image.substring(colon + 1)));
        } catch (IOException failed) {
            throw new Problem(
                    "cannot write to a temporary directory: " + failed.getMessage(), "Make it writable.", failed);
        }
    }

    /** Kubernetes decodes a Secret's data, and the server decodes the result again. */
    private static boolean isValidKey(Yaml secret) {
        var base64 = Base64.getDecoder();
        try {
            return secret.textAt("data", "kms-local-key")
                    .map(data -> base64.decode(base64.decode(data)))
                    .or(() -> secret.textAt("stringData", "kms-local-key").map(base64::decode))
                    .filter(key -> key.length == KEY_BYTES)
                    .isPresent();
        } catch (IllegalArgumentException notBase64) {
            return false;
        }
    }

    private static Optional<Yaml> object(UnmodifiedChart chart, String kind) {
        return chart.objects().stream()
                .filter(object -> object.is(kind, "kind") && object.is(NAME, "metadata", "name"))
                .findFirst();
    }

    private static Optional<Yaml> server(UnmodifiedChart chart) {
        return object(chart, "Deployment").stream()
                .flatMap(deployment -> deployment.listAt("spec", "template", "spec", "containers").stream())
                .filter(container -> container.is(NAME, "name"))
                .findFirst();
    }

    /** The server's image. */
    public String image() {
        return server(chart).orElseThrow().get("image").text();
    }

    /** The images of all containers, including the server's. */
    public Set<String> images() {
        return new CustomManifests(chart.objects()).images();
    }

    /** The chart's application version and the server's image. */
    public String version() {
        return object(chart, "Deployment")
                .flatMap(deployment -> deployment.textAt("metadata", "labels", "app.kubernetes.io/version"))
                .map(version -> version + " (" + image() + ")")
                .orElseGet(this::image);
    }
}
