package aeterna.chaos.driver.openapi;

import aeterna.chaos.client.ApiDescription;
import aeterna.chaos.client.ApiDescription.ApiRequest;
import io.swagger.v3.oas.models.media.Schema;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The values that set a record apart from the usual one: those of enums, and those on both sides of a field's limits. */
final class BodyVariants {
    private static final int MOST_LIMITS = 40;

    private final SchemaShape body;
    private final Map<String, SchemaShape> fields = new LinkedHashMap<>();

    /**
     * One field at the top of a body.
     *
     * @param value empty if it is left out
     * @param described completes "with", such as {@code status=paid}
     */
    record FieldValue(String field, Optional<JsonNode> value, String described) {
        void setIn(ObjectNode body) {
            value.ifPresentOrElse(present -> body.set(field, present), () -> body.remove(field));
        }
    }

    /** @param rule the same in two documents only if they have the same limit */
    record FieldLimit(String rule, Optional<FieldValue> within, FieldValue beyond) {}

    BodyVariants(SchemaShape body, DocumentParts parts) {
        this.body = body;
        body.properties().forEach((name, schema) -> {
            try {
                if (!Boolean.TRUE.equals(schema.getReadOnly())) {
                    fields.put(name, parts.shape(schema));
                }
            } catch (CannotGenerate _) {
                // The requests leave such a field out.
            }
        });
    }

    Stream<FieldValue> choices() {
        return fields.keySet().stream().flatMap(this::choices).limit(ApiDescription.MOST_CHOICES);
    }

    private Stream<FieldValue> choices(String name) {
        var values = fields.get(name)
                .choices()
                .flatMap(choice -> RequestData.literal(choice).stream())
                .filter(JsonNode::isValueNode)
                .distinct()
                .map(value -> new FieldValue(name, Optional.of(value), ApiRequest.choiceOf(name, value.asString())))
                .toList();
        return values.size() > 1 ? values.stream() : Stream.empty();
    }

    Stream<FieldLimit> limits() {
        return fields.keySet().stream().flatMap(name -> limits(name).stream()).limit(MOST_LIMITS);
    }

    private List<FieldLimit> limits(String name) {
        var shape = fields.get(name);
        var limits = new ArrayList<FieldLimit>();
        if (body.requires(name)) {
            limits.add(new FieldLimit(
                    name + " is required", Optional.empty(), new FieldValue(name, Optional.empty(), "no " + name)));
        }
        var unit = ScalarValues.unit(shape);
        ScalarValues.least(shape)
                .ifPresent(least ->
                        limits.add(limit("at least", number(name, least), number(name, least.subtract(unit)))));
        ScalarValues.most(shape)
                .ifPresent(most -> limits.add(limit("at most", number(name, most), number(name, most.add(unit)))));
        shape.find(Schema::getMaxLength)
                .filter(length -> length > 0 && length < ScalarValues.LONGEST)
                .ifPresent(length ->
                        limits.add(limit("at most", text(name, shape, length), text(name, shape, length + 1))));
        return limits;
    }

    private static FieldLimit limit(String side, FieldValue within, FieldValue beyond) {
        return new FieldLimit(side + " " + within.described(), Optional.of(within), beyond);
    }

    private static FieldValue number(String name, BigDecimal value) {
        var text = value.stripTrailingZeros().toPlainString();
        return new FieldValue(name, Optional.of(RequestData.typed("number", text)), name + "=" + text);
    }

    private static FieldValue text(String name, SchemaShape shape, int length) {
        return new FieldValue(
                name,
                Optional.of(JsonNodeFactory.instance.stringNode(ScalarValues.textOfLength(name, shape, length))),
                length + " characters in " + name);
    }
}
