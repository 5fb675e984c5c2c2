package aeterna.chaos.stack.adapt;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.stream.Stream;

/** Searches objects at any depth, because operators embed Kubernetes' fields in their custom resources under their own paths. */
final class Fields {
    private Fields() {}

    /** The spec of an object from which pods or claims are created. */
    static Stream<Yaml> spec(Yaml object) {
        return PodTemplates.isWorkload(object)
                        || KubeObjects.isCustom(object)
                        || KubeObjects.kind(object).equals("PersistentVolumeClaim")
                ? object.at("spec").stream()
                : Stream.empty();
    }

    /** A value and everything below it. */
    static Stream<Yaml> within(Yaml value) {
        return Stream.concat(Stream.of(value), children(value).stream().flatMap(Fields::within));
    }

    static List<Yaml> children(Yaml value) {
        return value.isMapping() ? List.copyOf(value.map().values()) : value.listAt();
    }
}
