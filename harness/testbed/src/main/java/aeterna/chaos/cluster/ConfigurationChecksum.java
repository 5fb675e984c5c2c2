package aeterna.chaos.cluster;

import aeterna.chaos.model.WorkloadKinds;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Restarts pods when their configuration changes, which Kubernetes does not do. Every pod template of a Deployment, StatefulSet or
 * DaemonSet is annotated with a checksum of the ConfigMaps and Secrets that it names. A ConfigMap or Secret annotated with
 * {@link #NO_RESTART} does not count.
 */
public final class ConfigurationChecksum {
    /** The annotation of the pod templates. */
    public static final String CHECKSUM = "aeterna.chaos/configuration";

    /** Marks a ConfigMap or Secret that may change without a restart. The value gives the reason. */
    public static final String NO_RESTART = "aeterna.chaos/no-restart";

    private static final Set<String> CONTENTS = Set.of("data", "binaryData", "stringData");

    /** The pod fields that reference configuration, and the kind that each references. */
    private static final Map<String, String> REFERENCES = Map.of(
            "configMap", "ConfigMap",
            "configMapRef", "ConfigMap",
            "configMapKeyRef", "ConfigMap",
            "secret", "Secret",
            "secretRef", "Secret",
            "secretKeyRef", "Secret");

    /** 48 bits: enough to tell one configuration from the one before it. */
    private static final int DIGITS = 12;

    private ConfigurationChecksum() {}

    /**
     * Adds the annotations.
     *
     * @param manifests all related manifests, because a pod may reference an object in another file
     */
    public static List<String> annotate(List<String> manifests) {
        var documents =
                manifests.stream().map(text -> Yaml.parseAll("manifest", text)).toList();
        var annotate = among(documents.stream().flatMap(List::stream).toList());
        return documents.stream()
                .map(objects -> objects.stream()
                        .map(object -> annotate.apply(object).document())
                        .collect(Collectors.joining("---\n")))
                .toList();
    }

    /** The function that annotates one of these objects. */
    public static UnaryOperator<Yaml> among(Collection<Yaml> objects) {
        Map<String, String> contents = new TreeMap<>();
        objects.stream()
                .filter(object ->
                        REFERENCES.containsValue(kind(object)) && !object.has("metadata", "annotations", NO_RESTART))
                .forEach(object -> contents.put(kind(object) + "/" + name(object), content(object)));
        return object -> WorkloadKinds.ALL.contains(kind(object)) ? annotate(object, contents) : object;
    }

    private static Yaml annotate(Yaml workload, Map<String, String> contents) {
        var read = new TreeSet<String>();
        workload.at("spec", "template", "spec").ifPresent(pod -> collect(pod, read));
        read.retainAll(contents.keySet());
        if (read.isEmpty()) {
            return workload;
        }
        var checksum = DigestUtils.sha256Hex(
                String.join("\n", read.stream().map(contents::get).toList()));
        return withChecksum(workload.expanded(), checksum.substring(0, DIGITS));
    }

    /** A workload with that value of the annotation. */
    public static Yaml withChecksum(Yaml workload, String checksum) {
        return workload.patched(Yaml.parse("checksum", YamlText.of(checksum))
                .under("spec", "template", "metadata", "annotations", CHECKSUM));
    }

    private static void collect(Yaml value, Set<String> read) {
        if (value.isMapping()) {
            value.map().forEach((key, inner) -> {
                var kind = REFERENCES.get(key);
                if (kind != null && inner.isMapping()) {
                    inner.textAt("name")
                            .or(() -> inner.textAt("secretName"))
                            .ifPresent(name -> read.add(kind + "/" + name));
                }
                collect(inner, read);
            });
        } else if (value.isList()) {
            value.list().forEach(item -> collect(item, read));
        }
    }

    private static String kind(Yaml object) {
        return object.textAt("kind").orElse("");
    }

    private static String name(Yaml object) {
        return object.textAt("metadata", "name").orElse("");
    }

    private static String content(Yaml object) {
        Map<String, String> all = new TreeMap<>();
        CONTENTS.forEach(key -> object.textsAt(key).forEach((name, text) -> all.put(key + "/" + name, text)));
        return name(object) + all;
    }
}
