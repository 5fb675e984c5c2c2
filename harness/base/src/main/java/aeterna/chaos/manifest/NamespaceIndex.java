package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Values by key and namespace. An object without a namespace can be applied to any namespace, so it matches all of them.
 *
 * @param <T> the type of the values
 */
public final class NamespaceIndex<T> {
    private final Map<String, List<T>> byKey = new HashMap<>();
    private final Map<List<String>, List<T>> byNamespace = new HashMap<>();

    /** An index of objects, each in its own namespace. */
    public static NamespaceIndex<Yaml> of(Stream<Yaml> objects, Function<Yaml, String> key) {
        var index = new NamespaceIndex<Yaml>();
        objects.forEach(object -> index.add(key.apply(object), object, object));
        return index;
    }

    /** Autoscalers by the kind and name of the workload in one field of their spec, such as {@code Deployment/api}. */
    public static NamespaceIndex<Yaml> byTarget(List<Yaml> autoscalers, String field) {
        return of(autoscalers.stream(), one -> KubeObjects.referenced(one.atOrSelf("spec", field)));
    }

    /** Adds a value in the namespace of an object. */
    public void add(String key, Yaml object, T value) {
        byKey.computeIfAbsent(key, any -> new ArrayList<>(1)).add(value);
        byNamespace
                .computeIfAbsent(List.of(key, KubeObjects.namespace(object)), any -> new ArrayList<>(1))
                .add(value);
    }

    /** The values of a key in the namespace of an object. */
    public Stream<T> get(String key, Yaml near) {
        return get(key, KubeObjects.namespace(near));
    }

    /** The values of a key in a namespace; in all namespaces if its name is empty. */
    public Stream<T> get(String key, String namespace) {
        return namespace.isEmpty()
                ? all(key).stream()
                : Stream.concat(exactly(key, namespace).stream(), exactly(key, "").stream());
    }

    int size(String key, String namespace) {
        return namespace.isEmpty()
                ? all(key).size()
                : exactly(key, namespace).size() + exactly(key, "").size();
    }

    private List<T> exactly(String key, String namespace) {
        return byNamespace.getOrDefault(List.of(key, namespace), List.of());
    }

    List<T> all(String key) {
        return Collections.unmodifiableList(byKey.getOrDefault(key, List.of()));
    }
}
