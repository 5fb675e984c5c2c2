package aeterna.chaos.audit.cause;

import aeterna.chaos.extension.Arguments;
import aeterna.chaos.format.CredentialShapes;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.ManifestValues;
import aeterna.chaos.model.CredentialForms;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes a value of the manifests for a result. A part that can hold a credential is shown only if it is plainly harmless.
 *
 * @param services the names of the stack's Services
 */
record ShownValues(Set<String> services) {
    private static final Pattern KEYWORD = Pattern.compile(
            "(?i)|true|false|on|off|yes|no|none|null|auto|always|never|enabled?|disabled?|trace|debug|info|warn(ing)?|error");
    private static final Pattern IMAGE =
            Pattern.compile("([a-z0-9.:-]+(?:/[a-z0-9._-]+){1,4}):(v?\\d{1,4}(?:\\.\\d{1,4}){0,3}|latest)");
    private static final Pattern PATH = Pattern.compile("/[a-z/._-]*");
    private static final Pattern ADDRESS =
            Pattern.compile("(?:[a-z]+://|(?=.*:))([a-z0-9-]+)(?:\\.[a-z.-]+)?(?::\\d{1,5})?/?");
    private static final Pattern OPTION = Pattern.compile("--[a-z][a-z.-]*|-[A-Za-z]");
    /** A line of a configuration file, or an option with its value. */
    private static final Pattern SETTING =
            Pattern.compile("(-{0,2}[A-Za-z][\\w.-]*+)(?:\\s*+[=:]\\s*+|\\s++)[\"']?([^\"';]+)[\"']?;?");

    /** The value as one line of YAML, with a mask in place of each part that is not shown. */
    String of(Yaml object, List<String> path, Yaml value) {
        if (value.isMapping()) {
            return value.map().entrySet().stream()
                    .map(field -> field.getKey() + ": " + inner(object, path, field.getKey(), field.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        if (value.isList()) {
            return value.list().stream()
                    .map(item -> inner(object, path, "[" + item.textAt("name").orElse("") + "]", item))
                    .collect(Collectors.joining(", ", "[", "]"));
        }
        return of(object, path, value.textAt().orElse("null").strip());
    }

    private String inner(Yaml object, List<String> path, String key, Yaml value) {
        var shown = of(object, ManifestValues.below(path, key), value);
        return value.textAt().equals(Optional.of(shown)) ? Arguments.flow(value) : shown;
    }

    /** The same for a scalar, or for one line of it. */
    String of(Yaml object, List<String> path, String text) {
        if (ManifestValues.at(object, path) == ManifestValues.Content.DEFINED) {
            return text;
        }
        if (KubeObjects.kind(object).equals("Secret") || text.contains("\n")) {
            return CredentialForms.MASK;
        }
        var name = String.join(" ", path.subList(Math.max(0, path.size() - 2), path.size()));
        var setting = SETTING.matcher(text);
        if (isHarmless(name, text)
                || (path.getLast().startsWith("[") && OPTION.matcher(text).matches())
                || (setting.matches()
                        && CredentialShapes.isReadable(setting.group(1))
                        && isHarmless(name + " " + setting.group(1), setting.group(2)))) {
            return text;
        }
        return CredentialForms.MASK;
    }

    /** A name never makes a value harmless. It only tells a PIN from a count. */
    private boolean isHarmless(String name, String text) {
        var image = IMAGE.matcher(text);
        var address = ADDRESS.matcher(text);
        return KEYWORD.matcher(text).matches()
                || (CredentialShapes.isQuantity(text)
                        && !(text.matches("\\d{4,}") && CredentialForms.isSensitive(name)))
                || (image.matches() && CredentialShapes.isReadable(image.group(1)))
                || (PATH.matcher(text).matches() && CredentialShapes.isReadable(text))
                || (address.matches() && services.contains(address.group(1)));
    }
}
