package aeterna.chaos.stack.adapt;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The StorageClasses and PriorityClasses that a stack's objects expect from the cluster. */
record NamedClasses(List<Yaml> objects) {
    /** Excludes the values that mean "no class", such as an empty text or a hyphen. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9.-]*[a-z0-9])?");

    /** CSI drivers, and the in-tree provisioners of clouds. */
    private static final Pattern DRIVER = Pattern.compile(".*csi.*|kubernetes\\.io/(?!no-provisioner).*");

    /** The StorageClasses that are used but not defined. A dynamic volume would hide a static one that does not fit its claim. */
    NavigableSet<String> storage() {
        var names = undefined(
                "StorageClass",
                field -> Stream.of(
                                field.textAt("storageClassName"),
                                field.textAt("storageClass"),
                                field.textAt("class").filter(any -> field.is("persistent-claim", "type")))
                        .flatMap(Optional::stream));
        ofKind("PersistentVolume")
                .forEach(volume -> volume.textAt("spec", "storageClassName").ifPresent(names::remove));
        return names;
    }

    /** Whether a claim asks for a volume that several nodes mount. */
    boolean sharesVolumes() {
        return objects.stream()
                .flatMap(PodTemplates::creatingSpec)
                .flatMap(Yaml::descendants)
                .anyMatch(field -> field.is("ReadWriteMany"));
    }

    /** Whether the objects bring their own volumes for a class, or a provisioner that the testbed keeps. */
    boolean provides(String storageClass) {
        return ofKind("PersistentVolume").anyMatch(volume -> volume.is(storageClass, "spec", "storageClassName"))
                || (ofKind("StorageClass").map(KubeObjects::name).anyMatch(storageClass::equals)
                        && !withoutDriver().contains(storageClass));
    }

    /** The PriorityClasses that are used but not defined. Kubernetes reserves the prefix {@code system-}. */
    NavigableSet<String> priority() {
        return undefined(
                "PriorityClass",
                field -> field.textAt("priorityClassName").filter(name -> !name.startsWith("system-")).stream());
    }

    /** The StorageClasses that are defined with a driver that is not among the objects. */
    NavigableSet<String> withoutDriver() {
        var drivers = ofKind("CSIDriver").map(KubeObjects::name).collect(Collectors.toSet());
        return ofKind("StorageClass")
                .filter(defined -> defined.textAt("provisioner")
                        .filter(name -> DRIVER.matcher(name).matches() && !drivers.contains(name))
                        .isPresent())
                .map(KubeObjects::name)
                .filter(NAME.asMatchPredicate())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private NavigableSet<String> undefined(String kind, Function<Yaml, Stream<String>> named) {
        var names = objects.stream()
                .flatMap(PodTemplates::creatingSpec)
                .flatMap(Yaml::descendants)
                .flatMap(named)
                .filter(NAME.asMatchPredicate())
                .collect(Collectors.toCollection(TreeSet::new));
        ofKind(kind).map(KubeObjects::name).forEach(names::remove);
        return names;
    }

    private Stream<Yaml> ofKind(String kind) {
        return objects.stream().filter(object -> KubeObjects.kind(object).equals(kind));
    }
}
