package aeterna.chaos.custom.deploy;

import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.model.testbed.ImageReference;
import aeterna.chaos.stack.images.ImageUse;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How the manifests of a custom stack use images. */
public record ManifestImages(CustomManifests manifests) {
    private static final Pattern PULL_SECRET = Pattern.compile("(?i)pull_?secrets?[\"']?:(?! *(\\[]|null|\"\"|''))");

    /** The certain references, and the texts that count as references if Docker has such an image. */
    Set<String> mentioned() {
        var mentioned = new TreeSet<>(manifests.images());
        manifests.objects().stream().flatMap(OperatorImages::candidates).forEach(mentioned::add);
        return mentioned;
    }

    /** The references that the nodes may have credentials for. A ServiceAccount or a command can add them to any pod. */
    Set<String> withPullSecret() {
        var anyPod = manifests.ofKind("ServiceAccount").stream()
                        .anyMatch(account -> !account.listAt("imagePullSecrets").isEmpty())
                || manifests.ofKind("Secret").stream()
                        .anyMatch(secret -> secret.textAt("type").orElse("").startsWith("kubernetes.io/docker"))
                || manifests.steps().stream()
                        .anyMatch(step -> step instanceof SetupCommand
                                && step.place().scalarText().contains("imagePullSecrets"));
        return manifests
                .filter(object -> anyPod
                        || PodTemplates.workloadSpec(object)
                                .map(pod -> !pod.listAt("imagePullSecrets").isEmpty())
                                .orElseGet(() -> !OperatorImages.in(object).isEmpty()
                                        && PULL_SECRET
                                                .matcher(object.document())
                                                .find()))
                .images();
    }

    /**
     * Helm 3 does not pass hooks to a post-renderer, and a command may start a pod of its own. So the nodes also get the substitutes of
     * their images under the original tags.
     */
    private Stream<Image> underOriginalTags(Map<String, Image> images) {
        var served =
                images.values().stream().map(image -> path(image.reference())).toList();
        var commands = manifests.steps().stream().anyMatch(SetupCommand.class::isInstance);
        return manifests.includingChanges().filter(object -> commands || HelmHooks.isAnyHook(object)).images().stream()
                .filter(ImageReference::isValid)
                .filter(written ->
                        images.containsKey(written) && !written.contains("@") && !served.contains(path(written)))
                .map(written -> new Image(
                        written,
                        images.get(written).flavour(),
                        written,
                        images.get(written).id(),
                        images.get(written).build()));
    }

    /** The testbed's registry does not tell registries apart. */
    private static String path(String reference) {
        var parsed = ImageReference.parse(reference);
        return parsed.repository() + ":" + parsed.tag();
    }

    /** What the pods need of these images, whose keys are the references as written. */
    public ImageUse use(Map<String, Image> images, boolean deployedByHarness) {
        var lasting = manifests.filter(
                object -> !Set.of("Deployment", "DaemonSet", "CronJob").contains(KubeObjects.kind(object)));
        var mentioned = new ManifestImages(manifests.includingChanges())
                .mentioned().stream().filter(images::containsKey).map(images::get);
        return new ImageUse(
                Stream.concat(mentioned, underOriginalTags(images)).toList(),
                lasting.images().stream()
                        .filter(images::containsKey)
                        .map(written ->
                                ImageReference.normalized(images.get(written).reference()))
                        .collect(Collectors.toSet()),
                deployedByHarness);
    }
}
