package aeterna.chaos.extension;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.format.Nearest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.ValidationErrors;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/** The validated values of a mapping's {@link Key keys}. A key whose value is null counts as absent. */
@API(status = STABLE)
public final class Arguments {
    private static final Pattern PLAIN = Pattern.compile("(?!(?i:null)$)[\\w/][\\w./%=-]*( [\\w./%=-]+)*");
    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

    private final Yaml mapping;
    private final Map<String, Yaml> given;

    private Arguments(Yaml mapping, Map<String, Yaml> given) {
        this.mapping = mapping;
        this.given = given;
    }

    /**
     * Parses a mapping, such as <code>{delay: 50ms}</code>.
     *
     * @throws Problem if a key is unknown or missing, or a value is invalid
     */
    public static Arguments parse(String yaml, Collection<? extends Key<?>> keys) {
        return read(Yaml.parse("arguments", yaml), keys);
    }

    /** Reads a mapping that has only these keys. */
    @API(status = INTERNAL)
    public static Arguments read(Yaml mapping, Collection<? extends Key<?>> keys) {
        rejectUnknown(mapping.keys(), keys.stream().map(Key::name).toList(), "");
        return among(mapping, keys);
    }

    /** Reads these keys of a mapping. The caller checks its other keys. */
    @API(status = INTERNAL)
    public static Arguments among(Yaml mapping, Collection<? extends Key<?>> keys) {
        var given = new LinkedHashMap<String, Yaml>();
        for (var key : keys) {
            var value = mapping.at(key.name()).filter(one -> !one.textAt().equals(Optional.of("~")));
            if (value.isPresent()) {
                key.type().read(value.get());
                given.put(key.name(), value.get());
            } else if (key.isRequired()) {
                throw missing(mapping, key);
            }
        }
        return new Arguments(mapping, given);
    }

    /** Reports all unknown keys at once, each with the closest valid one. */
    @API(status = INTERNAL)
    public static void rejectUnknown(Collection<Yaml> written, Collection<String> valid, String advice) {
        var errors = new ValidationErrors();
        var file = "";
        for (var key : written) {
            var name = key.text();
            if (!valid.contains(name)) {
                file = key.file();
                var remedy = Nearest.to(name, valid).isEmpty()
                        ? "Valid keys: " + (valid.isEmpty() ? "none" : String.join(", ", new TreeSet<>(valid))) + "."
                        : Nearest.remedy(name, valid);
                errors.add(key, "unknown key '" + name + "'", remedy + advice);
            }
        }
        errors.throwIfAny(file, "has unknown keys", "See docs/reference/stack-yaml.md.");
    }

    private static Problem missing(Yaml mapping, Key<?> key) {
        return mapping.problem("the required key '" + key + "' is missing", "Add it. " + key.description());
    }

    /**
     * The key's value or default.
     *
     * @throws Problem if it has neither
     */
    public <T> T get(Key<T> key) {
        return find(key).orElseThrow(() -> missing(mapping, key));
    }

    /** The key's value or default, if it has either. */
    public <T> Optional<T> find(Key<T> key) {
        return Optional.ofNullable(given.get(key.name())).or(key::defaultYaml).map(key.type()::read);
    }

    /** Whether the user set the key. */
    public boolean has(Key<?> key) {
        return given.containsKey(key.name());
    }

    /** An error at the key's line, or at the mapping's if the key is not set. */
    public Problem problem(Key<?> key, String what, String remedy) {
        return place(key).problem(what, remedy);
    }

    /** The key's value as it is written, or the mapping if the key is not set. */
    @API(status = INTERNAL)
    public Yaml place(Key<?> key) {
        return given.getOrDefault(key.name(), mapping);
    }

    /** The values that the user set, each as one line of YAML, in the order of the declared keys. */
    @API(status = INTERNAL)
    public Map<String, String> written() {
        var written = new LinkedHashMap<String, String>();
        given.forEach((key, value) -> written.put(key, flow(value)));
        return written;
    }

    /** The file and line of each value that the user set. */
    @API(status = INTERNAL)
    public Map<String, String> places() {
        return given.keySet().stream()
                .collect(Collectors.toMap(key -> key, key -> mapping.key(key).place()));
    }

    /** A value as one line of YAML. */
    @API(status = INTERNAL)
    public static String flow(Yaml value) {
        if (value.isList()) {
            return value.list().stream().map(Arguments::flow).collect(Collectors.joining(", ", "[", "]"));
        }
        return value.isMapping()
                ? flow(value.map())
                : value.textAt().map(Arguments::quoted).orElse("null");
    }

    private static String flow(Map<String, Yaml> entries) {
        return entries.entrySet().stream()
                .map(entry -> quoted(entry.getKey()) + ": " + flow(entry.getValue()))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private static String quoted(String text) {
        // YAML forbids some control characters that JSON does not escape.
        return PLAIN.matcher(text).matches()
                ? text
                : CONTROL.matcher(YamlText.of(text))
                        .replaceAll(found ->
                                "\\\\x%02x".formatted((int) found.group().charAt(0)));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Arguments arguments && written().equals(arguments.written());
    }

    @Override
    public int hashCode() {
        return written().hashCode();
    }

    /** The values that the user set, as one line of YAML that {@link #parse} reads. */
    @Override
    public String toString() {
        return flow(given);
    }
}
