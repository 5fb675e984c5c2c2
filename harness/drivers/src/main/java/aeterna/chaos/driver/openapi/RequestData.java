package aeterna.chaos.driver.openapi;

import aeterna.chaos.client.ApiDescription.RecordReference;
import io.swagger.v3.oas.models.media.Schema;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.POJONode;
import tools.jackson.databind.util.RawValue;

/** Generates the values of one request, as JSON with placeholders, and collects the records that they refer to. */
final class RequestData {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final int DEEPEST_OPTIONAL = 2;
    private static final int DEEPEST = 10;
    private static final int MOST_VALUES = 1000;

    /** The name of an id, with what it is the id of. */
    static final Pattern ID = Pattern.compile("(.*?)(?:(?:^|[_-])(?:id|uuid|pk)s?|I[dD]s?)");

    /** The name of another record's name, with what that record is. */
    static final Pattern OTHER_NAME = Pattern.compile("(.+?)(?:[_-](?:name|slug)|Name|Slug)");

    /** An example of these would meet a unique constraint in the second request. */
    private static final Pattern IDENTIFYING = Pattern.compile("(?i).*(name|mail|slug|sku|title|key|reference)");

    private final DocumentParts parts;
    private final RecordRoutes routes;
    private final String route;
    private final boolean optionalFields;
    private final ValueStyle style;
    private final Map<String, RecordReference> references;
    private int values;

    /** @param route that of the request */
    RequestData(DocumentParts parts, RecordRoutes routes, String route, ValueStyle style) {
        this(parts, routes, route, style, false, new HashMap<>());
    }

    private RequestData(
            DocumentParts parts,
            RecordRoutes routes,
            String route,
            ValueStyle style,
            boolean optionalFields,
            Map<String, RecordReference> references) {
        this.parts = parts;
        this.routes = routes;
        this.route = route;
        this.style = style;
        this.optionalFields = optionalFields;
        this.references = references;
    }

    /** Both have the same references, so that one request can have values of both. */
    RequestData withOptionalFields() {
        return new RequestData(parts, routes, route, style, true, references);
    }

    Map<String, RecordReference> references() {
        return Map.copyOf(references);
    }

    /** The placeholder of a record's id. */
    String refer(RecordReference reference) {
        var name = "id" + (references.size() + 1);
        references.put(name, reference);
        return "${" + name + "}";
    }

    /** A value as a parameter or a form has it. */
    static String text(JsonNode value) {
        if (value instanceof POJONode raw) {
            return ((RawValue) raw.getPojo()).rawValue().toString();
        }
        if (value.isObject()) {
            throw new CannotGenerate("needs an object in a parameter or a form");
        }
        return value.isArray() ? text(value.path(0)) : value.asString("");
    }

    /** A value of the document, if it is usable. The library has a type of its own for each. */
    static Optional<JsonNode> literal(Object value) {
        if (value == null || value.toString().contains("${")) {
            return Optional.empty();
        }
        if (value instanceof String || value instanceof UUID) {
            return Optional.of(NODES.stringNode(value.toString()));
        }
        try {
            return Optional.of(JsonMapper.shared().readTree(value.toString()))
                    .filter(node -> !node.isNull() && !node.isMissingNode());
        } catch (JacksonException date) {
            return Optional.empty();
        }
    }

    static Optional<JsonNode> first(Stream<Object> values) {
        return values.flatMap(value -> literal(value).stream()).findFirst();
    }

    /**
     * The value of a field or a parameter; empty if it is left out.
     *
     * @param example a parameter's own; may be null
     */
    Optional<JsonNode> member(String name, Schema<?> schema, Object example, boolean required, int depth) {
        if (required) {
            return Optional.of(value(name, parts.shape(schema), example, depth));
        }
        if (!optionalFields
                || depth > DEEPEST_OPTIONAL
                || values > MOST_VALUES / 4
                || ScalarValues.LIFETIME.matcher(name).matches()) {
            return Optional.empty();
        }
        var before = references();
        try {
            var shape = parts.shape(schema);
            // An id that is made up names no record, or that of someone else.
            return ID.matcher(name).matches() && collection(name, shape).isEmpty()
                    ? Optional.empty()
                    : Optional.of(value(name, shape, example, depth));
        } catch (CannotGenerate leftOut) {
            references.keySet().retainAll(before.keySet());
            return Optional.empty();
        }
    }

    /** Django names a foreign key {@code product}, and most others {@code product_id}. */
    private Optional<String> collection(String name, SchemaShape shape) {
        var id = ID.matcher(name);
        var element = shape.type().equals("array") ? parts.shape(shape.items()) : shape;
        if (id.matches()) {
            return routes.named(id.group(1), route);
        }
        return element.type().equals("integer") || element.format().equals("uuid")
                ? routes.named(name, route)
                : Optional.empty();
    }

    private JsonNode value(String name, SchemaShape shape, Object example, int depth) {
        if (++values > MOST_VALUES || depth > DEEPEST) {
            throw new CannotGenerate("its required fields are too many, or contain themselves");
        }
        var type = shape.type();
        if (type.equals("object")) {
            return object(shape, depth);
        }
        if (type.equals("array")) {
            var list = NODES.arrayNode();
            var item = value(name, parts.shape(shape.items()), null, depth + 1);
            // An element without any field is seldom valid.
            var least = style == ValueStyle.GUESSED && item.isObject() && item.isEmpty() ? 0 : 1;
            int count = Math.max(least, shape.find(Schema::getMinItems).orElse(0));
            values += Math.min(count, MOST_VALUES) * Math.max(1, item.size());
            if (values > MOST_VALUES) {
                throw new CannotGenerate("'" + name + "' needs too many elements");
            }
            Stream.generate(() -> item).limit(count).forEach(list::add);
            return list;
        }
        var collection = collection(name, shape);
        if (collection.isPresent() && shape.choices().findAny().isEmpty()) {
            return typed(type, refer(new RecordReference(collection.get(), "id", false, "")));
        }
        return Optional.of(name)
                .filter(_ -> type.equals("string") && shape.choices().findAny().isEmpty())
                .flatMap(this::namedByText)
                .map(other -> typed(type, refer(new RecordReference(other, name, false, ""))))
                .orElseGet(() -> scalar(name, shape, example));
    }

    /** The field may as well be a name of its own, so the requests with examples have no reference. */
    private Optional<String> namedByText(String name) {
        var other = OTHER_NAME.matcher(name);
        return Optional.of(other)
                .filter(found -> !style.prefersExamples() && found.matches())
                .flatMap(found -> routes.named(found.group(1), route))
                .or(() -> style == ValueStyle.GUESSED ? routes.guessed(name, route) : Optional.empty());
    }

    private JsonNode object(SchemaShape shape, int depth) {
        var object = NODES.objectNode();
        shape.properties().forEach((name, schema) -> {
            if (!Boolean.TRUE.equals(schema.getReadOnly())) {
                member(name, schema, null, shape.requires(name), depth + 1).ifPresent(value -> object.set(name, value));
            }
        });
        return object;
    }

    private JsonNode scalar(String name, SchemaShape shape, Object own) {
        // With the example of an id, a request could overwrite the record that has it.
        var example = first(Stream.concat(Stream.ofNullable(own), shape.examples()))
                .filter(any -> !name.matches("(?i)_?id|uuid|pk"));
        var usual = shape.find(part -> (Object) part.getDefault())
                .flatMap(RequestData::literal)
                .filter(value -> !value.asString("x").isEmpty()
                        && !ScalarValues.LIFETIME.matcher(name).matches());
        var identifying = IDENTIFYING.matcher(name).matches();
        return example.filter(any -> style.prefersExamples() && !identifying)
                .or(() -> usual.filter(any -> !identifying))
                .or(() -> first(shape.choices()))
                .or(() -> switch (shape.type()) {
                    case "boolean" -> Optional.of(NODES.booleanNode(false));
                    case "integer", "number" -> Optional.of(typed("number", ScalarValues.number(name, shape)));
                    default -> ScalarValues.text(name, shape).map(NODES::stringNode);
                })
                .or(() -> example)
                .or(() -> usual)
                .orElseThrow(() -> new CannotGenerate("needs an example for '" + name + "'"));
    }

    static JsonNode typed(String type, String template) {
        return type.equals("string") ? NODES.stringNode(template) : NODES.rawValueNode(new RawValue(template));
    }
}
