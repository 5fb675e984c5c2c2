package aeterna.chaos.extension;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.model.Problem;
import aeterna.chaos.time.DurationText;
import aeterna.chaos.yaml.Yaml;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apiguardian.api.API;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The type of a YAML value: how it is parsed, and how the JSON Schema and the reference describe it. */
@API(status = STABLE)
public final class ValueType<T> {
    private static final Pattern PERCENT = Pattern.compile("([0-9]{1,3}(?:\\.[0-9]{1,6})?) ?%");

    private final String name;
    private final Supplier<ObjectNode> schema;
    private final Function<Yaml, T> reader;
    private final List<Key<?>> keys;

    private ValueType(String name, Supplier<ObjectNode> schema, Function<Yaml, T> reader, List<Key<?>> keys) {
        this.name = name;
        this.schema = schema;
        this.reader = reader;
        this.keys = keys;
    }

    /** A string. */
    public static ValueType<String> text() {
        return custom("string", "{'type': 'string'}", Yaml::text);
    }

    /** A string or a number, as it is written. Parse it with {@link #map}. */
    public static ValueType<String> quantity() {
        return custom("quantity", "{'type': ['string', 'number']}", Yaml::text);
    }

    /** {@code true} or {@code false}. */
    public static ValueType<Boolean> flag() {
        return custom("boolean", "{'type': 'boolean'}", Yaml::text)
                .where(text -> text.matches("(?i)true|false"), "Use true or false.")
                .map(Boolean::parseBoolean);
    }

    /** An integer in a range that includes both limits. */
    public static ValueType<Integer> integer(int min, int max) {
        return custom(
                "integer",
                "{'type': 'integer', 'minimum': " + min + ", 'maximum': " + max + "}",
                value -> value.number(min, max));
    }

    /** A positive duration, such as {@code 1m30s}. */
    public static ValueType<Duration> duration() {
        return text().map(DurationText::parse).named("duration");
    }

    /** A duration that may be zero. */
    @API(status = INTERNAL)
    public static ValueType<Duration> durationOrZero() {
        return quantity().map(DurationText::parseOrZero).named("duration");
    }

    /** A percentage, as a fraction: {@code 5%} is 0.05. */
    public static ValueType<Double> percentage() {
        return custom("percentage", "{'type': 'string', 'pattern': '%$'}", value -> {
            var percent = PERCENT.matcher(value.text());
            if (!percent.matches()) {
                throw value.problem(
                        "'" + value.text() + "' is not a percentage",
                        "Write it with a decimal point and a percent sign, such as 0.5%.");
            }
            return new BigDecimal(percent.group(1)).movePointLeft(2).doubleValue();
        });
    }

    /** One of these words. */
    public static ValueType<String> oneOf(String... words) {
        var valid = List.of(words);
        Supplier<ObjectNode> schema = () -> {
            var node = JsonNodeFactory.instance.objectNode();
            valid.forEach(node.putArray("enum")::add);
            return node;
        };
        return new ValueType<>("`" + String.join("`, `", valid) + "`", schema, Yaml::text, List.of())
                .where(valid::contains, "Use one of " + String.join(", ", valid) + ".");
    }

    /** A list. A single value counts as a list of one. */
    public static <T> ValueType<List<T>> listOf(ValueType<T> item) {
        return new ValueType<>(
                "list",
                () -> anyOf(item.schema(), json("{'type': 'array'}").set("items", item.schema())),
                value -> (value.isList() ? value.list() : List.of(value))
                        .stream().map(item::read).toList(),
                List.of());
    }

    /** A mapping whose keys the user chooses, in file order. */
    public static <T> ValueType<Map<String, T>> mapOf(ValueType<T> item) {
        return new ValueType<>(
                "mapping",
                () -> json("{'type': 'object'}").set("additionalProperties", item.schema()),
                value -> {
                    var entries = new LinkedHashMap<String, T>();
                    value.map().forEach((key, entry) -> entries.put(key, item.read(entry)));
                    return Collections.unmodifiableMap(entries);
                },
                List.of());
    }

    /** A mapping with these keys and no others. */
    public static ValueType<Arguments> mapping(Key<?>... keys) {
        var all = List.of(keys);
        return new ValueType<>("mapping", () -> Key.schemaOf(all), value -> Arguments.read(value, all), all);
    }

    /**
     * A type with its own schema and reader.
     *
     * @param schema a JSON Schema, with single quotes in place of double quotes
     */
    @API(status = INTERNAL)
    public static <T> ValueType<T> custom(String name, String schema, Function<Yaml, T> reader) {
        return new ValueType<>(name, () -> json(schema), reader, List.of());
    }

    /** This type, or the other one if the value is a mapping. */
    public ValueType<T> orMapping(ValueType<T> mapping) {
        return new ValueType<>(
                name + " or mapping",
                () -> anyOf(schema(), mapping.schema()),
                value -> (value.isMapping() ? mapping : this).read(value),
                mapping.keys);
    }

    /** Converts the value. A {@link Problem} or {@link IllegalArgumentException} rejects it, with its file and line. */
    public <R> ValueType<R> map(Function<? super T, ? extends R> conversion) {
        return readBy(value -> {
            var parsed = read(value);
            return at(value, () -> conversion.apply(parsed));
        });
    }

    /**
     * Rejects the values that fail a test.
     *
     * @param remedy what to write instead, in whole sentences
     */
    public ValueType<T> where(Predicate<? super T> valid, String remedy) {
        return readBy(value -> {
            var parsed = read(value);
            if (!valid.test(parsed)) {
                throw value.problem("invalid value" + (value.isText() ? " '" + value.text() + "'" : ""), remedy);
            }
            return parsed;
        });
    }

    /** Checks the value before it is parsed, to give a more specific error than this type would. */
    @API(status = INTERNAL)
    public ValueType<T> checkedFirst(Consumer<Yaml> check) {
        return readBy(value -> {
            check.accept(value);
            return read(value);
        });
    }

    /** Adds keywords to its JSON Schema, written as for {@link #custom}. The caller enforces them. */
    @API(status = INTERNAL)
    public ValueType<T> withSchema(String keywords) {
        return new ValueType<>(name, () -> schema().setAll(json(keywords)), reader, keys);
    }

    /** This type under another name in the reference, such as {@code path}. */
    public ValueType<T> named(String other) {
        return new ValueType<>(other, schema, reader, keys);
    }

    /**
     * Parses a value.
     *
     * @throws Problem if the value is invalid
     */
    @API(status = INTERNAL)
    public T read(Yaml value) {
        return reader.apply(value);
    }

    /** A new copy of its JSON Schema. */
    @API(status = INTERNAL)
    public ObjectNode schema() {
        return schema.get();
    }

    /** The keys of a {@link #mapping}; none for other types. */
    @API(status = INTERNAL)
    public List<Key<?>> keys() {
        return keys;
    }

    /** Runs code that may reject a value, and adds the value's file and line to the error unless it has them. */
    @API(status = INTERNAL)
    public static <R> R at(Yaml value, Supplier<R> code) {
        try {
            return code.get();
        } catch (Problem problem) {
            throw problem.isIn(value.file()) ? problem : value.problem(problem.getMessage(), problem.remedy());
        } catch (IllegalArgumentException invalid) {
            throw value.problem(String.valueOf(invalid.getMessage()), "Correct the value.");
        }
    }

    /** As {@link #at}, for code without a result. */
    @API(status = INTERNAL)
    public static void checkAt(Yaml value, Runnable code) {
        at(value, () -> {
            code.run();
            return value;
        });
    }

    private <R> ValueType<R> readBy(Function<Yaml, R> other) {
        return new ValueType<>(name, schema, other, keys);
    }

    private static ObjectNode anyOf(ObjectNode one, ObjectNode other) {
        var node = JsonNodeFactory.instance.objectNode();
        node.putArray("anyOf").add(one).add(other);
        return node;
    }

    private static ObjectNode json(String schema) {
        return (ObjectNode) JsonMapper.shared().readTree(schema.replace('\'', '"'));
    }

    /** Its name in the reference. */
    @Override
    public String toString() {
        return name;
    }
}
