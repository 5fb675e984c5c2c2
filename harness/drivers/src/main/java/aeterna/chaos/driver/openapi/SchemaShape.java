package aeterna.chaos.driver.openapi;

import io.swagger.v3.oas.models.media.Schema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A schema together with those that it refers to or is composed of.
 *
 * @param hasAlternatives whether a value may match other parts instead
 */
record SchemaShape(List<Schema<?>> parts, boolean hasAlternatives) {

    /** OpenAPI 3.0 has one type, and 3.1 a list. */
    static List<String> types(Schema<?> schema) {
        return schema.getTypes() != null
                ? List.copyOf(schema.getTypes())
                : Stream.ofNullable(schema.getType()).toList();
    }

    <T> Optional<T> find(Function<Schema<?>, T> keyword) {
        return parts.stream().map(keyword).filter(Objects::nonNull).findFirst();
    }

    boolean is(Function<Schema<?>, Boolean> flag) {
        return find(flag).orElse(false);
    }

    String type() {
        return parts.stream()
                .flatMap(part -> types(part).stream())
                .filter(type -> !type.equals("null"))
                .findFirst()
                .orElseGet(() -> !properties().isEmpty() ? "object" : items() != null ? "array" : "string");
    }

    String format() {
        return find(Schema::getFormat).orElse("");
    }

    /** Null for any value. */
    Schema<?> items() {
        return find(Schema::getItems).orElse(null);
    }

    Map<String, Schema<?>> properties() {
        var all = new LinkedHashMap<String, Schema<?>>();
        parts.forEach(part -> DocumentParts.entries(part.getProperties()).forEach(all::putIfAbsent));
        return all;
    }

    boolean requires(String property) {
        return parts.stream()
                .anyMatch(part -> DocumentParts.items(part.getRequired()).contains(property));
    }

    /** The only values that it allows; none if it allows any. */
    Stream<Object> choices() {
        return parts.stream()
                .<Object>flatMap(part ->
                        Stream.concat(Stream.ofNullable(part.getConst()), DocumentParts.items(part.getEnum()).stream()))
                .filter(Objects::nonNull);
    }

    Stream<Object> examples() {
        return parts.stream()
                .<Object>flatMap(part -> Stream.concat(
                        Stream.ofNullable(part.getExample()), DocumentParts.items(part.getExamples()).stream()))
                .filter(Objects::nonNull);
    }
}
