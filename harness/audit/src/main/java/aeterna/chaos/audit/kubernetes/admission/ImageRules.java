package aeterna.chaos.audit.kubernetes.admission;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.pods.WorkloadCheck;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.yaml.YamlText;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The rules for image tags and pull policies. */
public final class ImageRules {
    private ImageRules() {}

    /** An image with the tag latest, or without a tag. */
    public static final Rule UNPINNED_IMAGE_TAG = new Rule(
            "moving-tag",
            Severity.WARNING,
            "A replacement pod can run a different, untested version than the other pods.",
            "Use a version tag or a digest.",
            "https://kubernetes.io/docs/concepts/configuration/overview/#container-images",
            "AeternaPodLossScenario",
            WorkloadCheck.includingDaemonSets(ImageRules::unpinnedImageTag));

    private static final Pattern FIXED = Pattern.compile(".*@sha256:.+|.*:(?!latest$)[^/]+");

    private static void unpinnedImageTag(PodController pods, Manifests manifests, Findings findings) {
        var moving = PodTemplates.allContainers(pods.pod())
                .flatMap(container -> container.scalarAt("image").stream())
                .filter(image -> !isFixed(image.text()))
                .toList();
        if (!moving.isEmpty()) {
            findings.unless(Optional.of("a deployment tool may replace the name")
                            .filter(doubt -> moving.stream().allMatch(image -> isPlaceholder(image.text()))))
                    .at(
                            moving.get(0),
                            pods.id(),
                            "no fixed version in "
                                    + moving.stream()
                                            .map(image -> image.text())
                                            .distinct()
                                            .collect(Collectors.joining(", ")));
        }
    }

    private static boolean isFixed(String image) {
        return FIXED.matcher(image).matches();
    }

    private static boolean isPlaceholder(String image) {
        return image.contains("$") || image.startsWith("ko://") || image.equals("auto");
    }

    /** A container with imagePullPolicy: Always. */
    public static final Rule PULL_POLICY_ALWAYS = new Rule(
            "asks-registry-to-start",
            Severity.INFO,
            "While the registry is unreachable, no replacement pod can start, even on a node that has the image.",
            "Set imagePullPolicy: IfNotPresent, and use a fixed tag or a digest.",
            "https://kubernetes.io/docs/concepts/configuration/overview/#container-images",
            "AeternaPodLossScenario",
            WorkloadCheck.of(ImageRules::pullPolicyAlways));

    private static void pullPolicyAlways(PodController pods, Manifests manifests, Findings findings) {
        for (var container : pods.containers()) {
            container
                    .matching("Always", "imagePullPolicy")
                    .ifPresent(policy -> findings.at(
                            policy,
                            pods.id(),
                            "container " + Backends.name(container) + " needs its registry for every start",
                            Optional.of("spec: {template: {spec: {containers: [{name: "
                                            + YamlText.of(Backends.name(container))
                                            + ", imagePullPolicy: IfNotPresent}]}}}")
                                    .filter(patch ->
                                            isFixed(container.textAt("image").orElse("")))));
        }
    }
}
