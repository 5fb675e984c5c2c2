package aeterna.chaos.custom.deploy;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.yaml.Yaml;
import java.util.Set;
import java.util.stream.Stream;

/** Decides whether a custom stack's manifests may lead to a PersistentVolumeClaim. A doubt counts as use. */
public final class VolumeUse {
    /** A pod with a role may create claims. */
    private static final Set<String> KINDS = Set.of("PersistentVolumeClaim", "RoleBinding", "ClusterRoleBinding");

    private VolumeUse() {}

    public static boolean isPossible(CustomManifests manifests) {
        return !manifests.changes().isEmpty()
                || manifests.objects().stream()
                        .anyMatch(object -> KINDS.contains(KubeObjects.kind(object)) || hasClaim(object));
    }

    private static boolean hasClaim(Yaml value) {
        return Stream.of("volumeClaimTemplates", "volumeClaimTemplate", "persistentVolumeClaim")
                        .anyMatch(value::has)
                || (value.isMapping() ? value.map().values() : value.listAt())
                        .stream().anyMatch(VolumeUse::hasClaim);
    }
}
