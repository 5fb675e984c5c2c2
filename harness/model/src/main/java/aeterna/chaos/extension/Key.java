package aeterna.chaos.extension;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.yaml.Yaml;
import java.util.Collection;
import java.util.Optional;
import org.apiguardian.api.API;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** A key of a YAML mapping. Declare it as a constant, and read its value from {@link Arguments}. */
@API(status = STABLE)
public final class Key<T> {
    private final String name;
    private final ValueType<T> type;
    private final String description;
    private final boolean required;
    private final Optional<String> defaultText;

    private Key(String name, ValueType<T> type, String description, boolean required, Optional<String> defaultText) {
        this.name = name;
        this.type = type;
        this.description = description;
        this.required = required;
        this.defaultText = defaultText;
    }

    /** A key that must have a value. */
    public static <T> Key<T> required(String name, ValueType<T> type, String description) {
        return new Key<>(name, type, description, true, Optional.empty());
    }

    /** A key that may be omitted. */
    public static <T> Key<T> optional(String name, ValueType<T> type, String description) {
        return new Key<>(name, type, description, false, Optional.empty());
    }

    /** This key with a default, written as in a stack file, such as {@code 5s}. */
    public Key<T> withDefault(String yaml) {
        var key = new Key<>(name, type, description, false, Optional.of(yaml));
        key.defaultYaml().ifPresent(type::read);
        return key;
    }

    /** The key as it is written. */
    public String name() {
        return name;
    }

    /** The type of its value. */
    public ValueType<T> type() {
        return type;
    }

    /** Its text in the JSON Schema and the reference. Backticks mark code. */
    public String description() {
        return description;
    }

    /** Whether a mapping without it is rejected. */
    public boolean isRequired() {
        return required;
    }

    /** The default, as it would be written. */
    public Optional<String> defaultText() {
        return defaultText;
    }

    Optional<Yaml> defaultYaml() {
        return defaultText.map(text -> Yaml.parse("the default of '" + name + "'", text));
    }

    /** The JSON Schema of its value, with the description and a scalar default. */
    @API(status = INTERNAL)
    public ObjectNode schema() {
        var schema = JsonNodeFactory.instance.objectNode().put("description", plainText(description));
        schema.setAll(type.schema());
        defaultYaml().flatMap(Yaml::textAt).ifPresent(text -> {
            switch (schema.path("type").asString("")) {
                case "integer" -> schema.put("default", Integer.parseInt(text));
                case "boolean" -> schema.put("default", Boolean.parseBoolean(text));
                default -> schema.put("default", text);
            }
        });
        return schema;
    }

    /** The JSON Schema of a mapping with these keys and no others. */
    @API(status = INTERNAL)
    public static ObjectNode schemaOf(Collection<? extends Key<?>> keys) {
        var schema = JsonNodeFactory.instance.objectNode().put("type", "object").put("additionalProperties", false);
        keys.stream()
                .filter(Key::isRequired)
                .forEach(key -> schema.withArray("required").add(key.name()));
        var properties = schema.putObject("properties");
        keys.forEach(key -> properties.set(key.name(), key.schema()));
        return schema;
    }

    /** A description without its Markdown code marks and links. */
    @API(status = INTERNAL)
    public static String plainText(String description) {
        return description.replaceAll("\\[([^]]+)]\\([^)]+\\)", "$1").replace("`", "");
    }

    @Override
    public String toString() {
        return name;
    }
}
