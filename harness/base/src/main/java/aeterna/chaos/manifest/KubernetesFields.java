package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** The object schemas of the pinned Kubernetes release. {@code .ci/kubernetes-schema} generates the file, one definition per line. */
public final class KubernetesFields {
    /** Separates a definition's name from its schema. */
    private static final String SEPARATOR = "\": ";

    /** The unparsed definitions by name. Only a few of several hundred are ever needed. */
    private final Map<String, String> written;

    private final Map<String, Yaml> read = new ConcurrentHashMap<>();

    private KubernetesFields(Map<String, String> written) {
        this.written = written;
    }

    /** Reads the schema that is part of the harness. */
    public static KubernetesFields ofRelease() {
        try (InputStream file = KubernetesFields.class.getResourceAsStream("kubernetes.json")) {
            return new KubernetesFields(new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.contains(SEPARATOR))
                    .collect(Collectors.toMap(
                            line -> line.substring(1, line.indexOf(SEPARATOR)),
                            line -> line.substring(line.indexOf(SEPARATOR) + SEPARATOR.length()))));
        } catch (IOException unreadable) {
            throw new IllegalStateException(
                    "the Kubernetes schema is missing from the harness's resources", unreadable);
        }
    }

    /** The release, such as {@code v1.34.4}. */
    public String release() {
        return schema("x-release").orElseThrow().text();
    }

    /** Every {@code group/version/Kind} that the release serves by default. */
    public List<String> servedApis() {
        return schema("x-apis").orElseThrow().list().stream().map(Yaml::text).toList();
    }

    /** The kind of an object, or a definition, by its name; empty when there is none. */
    private Optional<Yaml> schema(String name) {
        return Optional.ofNullable(written.get(name))
                .map(text -> read.computeIfAbsent(name, any -> Yaml.parse(name, text.replaceFirst(",$", ""))));
    }

    /** The schema of an object. Of a custom resource, only the metadata is known. */
    Yaml schemaOf(Yaml object) {
        return schema(kind(object))
                .flatMap(name -> schema(name.text()))
                .orElseGet(() -> schema("io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta")
                        .orElseThrow()
                        .under("properties", "metadata"));
    }

    /** The definition that a schema refers to, or else the schema itself. */
    Yaml resolved(Yaml schema) {
        return schema.textAt("$ref")
                .flatMap(reference -> schema(reference.replace("#/$defs/", "")))
                .orElse(schema);
    }

    /**
     * The paths of an object's unknown fields, such as {@code spec.template.spec.affinity.podTopologySpread}; empty for custom resources.
     */
    public List<String> unknown(Yaml object) {
        return List.copyOf(unknownKeys(object).keySet());
    }

    /** Whether there is a schema for the object's kind and version. */
    public boolean knows(Yaml object) {
        return schema(kind(object)).isPresent();
    }

    /** The kinds that there are in a version of an API, such as {@code apps/v1}. */
    public List<String> kinds(String apiVersion) {
        return written.keySet().stream()
                .filter(name -> name.startsWith(apiVersion + " "))
                .map(name -> name.substring(apiVersion.length() + 1))
                .toList();
    }

    private static String kind(Yaml object) {
        return object.textAt("apiVersion").orElse("") + " "
                + object.textAt("kind").orElse("");
    }

    /** As {@link #unknown}, with the position of each key in the file. */
    public Map<String, Yaml> unknownKeys(Yaml object) {
        var unknown = new LinkedHashMap<String, Yaml>();
        schema(kind(object))
                .flatMap(name -> schema(name.text()))
                .ifPresent(schema -> collect(object, schema, "", unknown));
        // A live object has a status even if its schema lists none.
        unknown.remove("status");
        return unknown;
    }

    /** The object without its unknown fields, as the API server stores it without strict validation. */
    public Yaml known(Yaml object) {
        var kept = object;
        for (var path : unknown(object)) {
            if (path.contains("[")) {
                throw object.problem(
                        path + " is not a Kubernetes field",
                        "Fix the manifest. A field inside a list cannot be dropped automatically.");
            }
            kept = kept.patched(Yaml.parse(path, "null").under(path.split("\\.", -1)));
        }
        return kept;
    }

    private void collect(Yaml value, Yaml schema, String path, Map<String, Yaml> unknown) {
        var definition = resolved(schema);
        var fields = definition.at("properties");
        var items = definition.at("items");
        if (value.isMapping() && fields.isPresent()) {
            value.map().forEach((key, inner) -> {
                var below = path.isEmpty() ? key : path + "." + key;
                fields.get()
                        .at(key)
                        .ifPresentOrElse(
                                field -> collect(inner, field, below, unknown),
                                () -> unknown.put(below, value.key(key)));
            });
        } else if (value.isList() && items.isPresent()) {
            var list = value.list();
            for (var i = 0; i < list.size(); i++) {
                collect(list.get(i), items.get(), path + "[" + i + "]", unknown);
            }
        }
    }
}
