package aeterna.chaos.manifest;

import aeterna.chaos.format.SecretMask;
import aeterna.chaos.yaml.Yaml;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Says which values of the manifests can hold a credential, and gives them to a mask. */
public final class ManifestValues {
    /** What a field can hold. */
    public enum Content {
        /** Kubernetes defines its meaning, as for a name, a selector or a strategy. */
        DEFINED,
        /** An annotation, or a field of a custom resource. Most are keywords. */
        UNKNOWN,
        /** A variable, an argument, a header or a file: whatever the application needs. */
        FREE
    }

    private static final Set<String> FREE = Set.of("args", "command", "env", "httpHeaders");
    private static final Set<String> DATA = Set.of("data", "stringData", "binaryData");
    private static final Set<String> UNKNOWN =
            Set.of("annotations", "parameters", "volumeAttributes", "options", "mountOptions", "url", "repository");
    /** In a list of variables or headers, these keys only refer to something. */
    private static final Set<String> REFERENCES = Set.of("valueFrom", "name");

    private static final Set<String> NAMES = Set.of("name", "namespace", "serviceName", "claimName", "secretName");

    private static final String FIRST = "[0]";

    private ManifestValues() {}

    /**
     * What a scalar of the object can hold.
     *
     * @param path the keys that lead to it; those of list items start with a bracket
     */
    public static Content at(Yaml object, List<String> path) {
        for (var i = 0; i < path.size(); i++) {
            if (path.get(i).matches("labels|matchLabels") && (path.get(0).equals("metadata") || isBuiltIn(object))) {
                return Content.DEFINED;
            } else if (FREE.contains(path.get(i)) || (i == 0 && DATA.contains(path.get(0)))) {
                var refers =
                        path.size() > i + 2 && path.get(i + 1).startsWith("[") && REFERENCES.contains(path.get(i + 2));
                return refers ? Content.DEFINED : Content.FREE;
            } else if (UNKNOWN.contains(path.get(i))) {
                return Content.UNKNOWN;
            }
        }
        var last = path.isEmpty() ? "" : path.getLast();
        if (last.equals("path") && path.contains("httpGet")) {
            return Content.UNKNOWN;
        }
        return isBuiltIn(object) || last.matches("apiVersion|kind|image(Name)?") || path.contains("metadata")
                ? Content.DEFINED
                : Content.UNKNOWN;
    }

    /** A route of the Gateway API can set headers. */
    private static boolean isBuiltIn(Yaml object) {
        return !KubeObjects.isCustom(object) && !KubeObjects.group(object).startsWith("gateway.");
    }

    /** Makes the mask hide every possible credential of the objects, and keep their names readable. */
    public static SecretMask addTo(SecretMask mask, Collection<Yaml> objects) {
        var values = new ArrayList<Runnable>();
        for (var object : objects) {
            if (!KubeObjects.isDefinition(object)) {
                scalars(object, List.of(), (path, text) -> {
                    var content = at(object, path);
                    if (content != Content.DEFINED) {
                        values.add(() -> add(mask, object, content, path, text));
                    } else if (isName(path)) {
                        mask.allow(text);
                        Stream.of(text.split("[/:@]", -1)).forEach(mask::allow);
                    }
                });
            }
        }
        // After all names, because a value that consists of names is no credential.
        values.forEach(Runnable::run);
        return mask;
    }

    private static boolean isName(List<String> path) {
        var last = path.getLast();
        return last.equals("image") || path.contains("labels") || (NAMES.contains(last) && !path.contains("env"));
    }

    private static void add(SecretMask mask, Yaml object, Content content, List<String> path, String text) {
        var last = path.getLast();
        var key =
                (last.equals("value") && path.size() > 1 ? path.get(path.size() - 2) : last).replaceAll("[\\[\\]]", "");
        var isSecret = KubeObjects.kind(object).equals("Secret");
        if (content == Content.UNKNOWN) {
            // These annotations are derived from other fields.
            if (!last.matches(".*(/last-applied-configuration|checksum|aeterna).*")) {
                mask.addText(text);
                // In a custom resource, 'secret' usually names a Secret.
                mask.addText(key.matches("(?i).*(password|token)") ? key + "=" + text : "");
            }
        } else if (path.get(0).equals("binaryData") || (isSecret && path.get(0).equals("data"))) {
            decoded(text).ifPresent(plain -> mask.add(key, plain));
        } else if (isSecret) {
            mask.add(key, text);
        } else if (last.equals(FIRST) && path.contains("command") && !text.contains(" ")) {
            // The name of a program is no passphrase.
            mask.addText(text);
        } else {
            mask.addSetting(key, text);
        }
    }

    /** Empty for an archive or a key store, which no program prints. */
    private static Optional<String> decoded(String base64) {
        try {
            var text = new String(Base64.getMimeDecoder().decode(base64), StandardCharsets.UTF_8);
            return text.length() > 256 && text.contains("\uFFFD") ? Optional.empty() : Optional.of(text);
        } catch (IllegalArgumentException notBase64) {
            return Optional.of(base64);
        }
    }

    private static void scalars(Yaml value, List<String> path, BiConsumer<List<String>, String> visitor) {
        if (value.isMapping()) {
            value.map().forEach((key, inner) -> {
                if (!path.isEmpty() || !key.equals("status")) {
                    scalars(inner, below(path, key), visitor);
                }
            });
        } else if (value.isList()) {
            var items = value.list();
            for (var i = 0; i < items.size(); i++) {
                // The name of an argument is the option before it.
                var name = items.get(i).textAt("name").orElse(i == 0 ? "0" : option(items.get(i - 1)));
                scalars(items.get(i), below(path, "[" + name + "]"), visitor);
            }
        } else if (!path.isEmpty()) {
            value.textAt().ifPresent(text -> visitor.accept(path, text));
        }
    }

    private static String option(Yaml argument) {
        return argument.textAt().filter(text -> text.matches("-[\\w.-]+")).orElse("");
    }

    /** The path of a key or an item below that path. */
    public static List<String> below(List<String> path, String key) {
        return Stream.concat(path.stream(), Stream.of(key)).toList();
    }
}
