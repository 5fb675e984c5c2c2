package aeterna.chaos.custom.deploy;

import aeterna.chaos.yaml.Yaml;
import java.util.stream.Stream;

/** Decides whether a custom stack's manifests may lead to a PersistentVolumeClaim. A doubt counts as use. */
public final class VolumeUse {
    private VolumeUse() {}

    public static boolean isPossible(CustomManifests manifests) {
        return !manifests.changes().isEmpty()
                || manifests.grantRoles()
                || manifests.objects().stream()
                        .anyMatch(object -> object.is("PersistentVolumeClaim", "kind") || hasClaim(object));
    }

    private static boolean hasClaim(Yaml value) {
        return Stream.of("volumeClaimTemplates", "volumeClaimTemplate", "persistentVolumeClaim")
                        .anyMatch(value::has)
                || (value.isMapping() ? value.map().values() : value.listAt())
                        .stream().anyMatch(VolumeUse::hasClaim);
    }
}
