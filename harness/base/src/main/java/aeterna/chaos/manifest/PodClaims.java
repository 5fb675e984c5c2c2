package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The volumes that outlive their pods. */
public final class PodClaims {
    private static final Set<String> ONE_NODE = Set.of("ReadWriteOnce", "ReadWriteOncePod");

    /** Paths that give access to the node and store no application data. */
    private static final Pattern SYSTEM_PATH = Pattern.compile(
            "/|/(dev|etc|lib/modules|proc|run|sys|usr|var/lib/(docker|kubelet|containerd)|var/log|var/run)(/.*)?");

    private PodClaims() {}

    /** Whether the pods have any. */
    public static boolean has(PodController pods) {
        return !pods.object().listAt("spec", "volumeClaimTemplates").isEmpty()
                || names(pods.pod()).findAny().isPresent();
    }

    /** The claims that all these pods share although only one node can mount them. */
    public static List<Yaml> sharedOfOneNode(ManifestModel manifests, PodController pods) {
        return shared(manifests, pods)
                .flatMap(Optional::stream)
                .filter(PodClaims::isOfOneNode)
                .toList();
    }

    /** Whether each pod has its own single-node volume. Such a volume usually cannot move to another zone. */
    public static boolean holdEach(PodController pods) {
        return pods.object().listAt("spec", "volumeClaimTemplates").stream().anyMatch(PodClaims::isOfOneNode);
    }

    /** Whether only one node at a time can mount the claim. */
    public static boolean isOfOneNode(Yaml claim) {
        var modes = claim.textListAt("spec", "accessModes");
        return !modes.isEmpty() && ONE_NODE.containsAll(modes);
    }

    /** The names of the claims in a pod spec. */
    public static Stream<Yaml> names(Yaml pod) {
        return pod.listAt("volumes").stream()
                .flatMap(volume -> volume.scalarAt("persistentVolumeClaim", "claimName").stream());
    }

    /** Whether volumes keep all these pods on one node. Several pods are assumed to be able to share a claim that the manifests lack. */
    public static boolean tieToOneNode(ManifestModel manifests, PodController pods) {
        var single = pods.replicas() < 2;
        return (single && !pods.object().listAt("spec", "volumeClaimTemplates").isEmpty())
                || shared(manifests, pods)
                        .anyMatch(claim -> claim.map(PodClaims::isOfOneNode).orElse(single));
    }

    /** The {@code hostPath} directories that a pod spec can write to, except those of the node's own system. */
    public static Stream<Yaml> writtenHostPaths(Yaml pod) {
        var written = pod.listAt("containers").stream()
                .flatMap(container -> container.listAt("volumeMounts").stream())
                .filter(mount -> !mount.isTrue("readOnly"))
                .flatMap(mount -> mount.textAt("name").stream())
                .collect(Collectors.toSet());
        return pod.listAt("volumes").stream()
                .filter(volume ->
                        volume.textAt("name").filter(written::contains).isPresent())
                .flatMap(volume -> volume.scalarAt("hostPath", "path").stream())
                .filter(path -> !SYSTEM_PATH.matcher(path.text()).matches());
    }

    /** The claims that all these pods share; an empty value for one that the manifests lack. */
    public static Stream<Optional<Yaml>> shared(ManifestModel manifests, PodController pods) {
        return names(pods.pod())
                .map(name ->
                        manifests.named("PersistentVolumeClaim", name.text(), KubeObjects.namespace(pods.object())));
    }
}
