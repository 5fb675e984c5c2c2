package aeterna.chaos.driver.openapi;

import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.apache.commons.lang3.StringUtils;

/** Follows the references to a document's own components. Any other reference is a {@link CannotGenerate}. */
final class DocumentParts {
    /** Ends a cycle of references or of {@code allOf}. */
    private static final int MOST_PARTS = 100;

    private final Components components;

    DocumentParts(OpenAPI api) {
        components = Objects.requireNonNullElseGet(api.getComponents(), Components::new);
    }

    /** The library has null for whatever a document omits. */
    static <T> List<T> items(List<T> list) {
        return list == null ? List.of() : list;
    }

    static <T> Map<String, T> entries(Map<String, T> map) {
        return map == null ? Map.of() : map;
    }

    static Optional<Map.Entry<String, MediaType>> json(Content content) {
        return entries(content).entrySet().stream()
                .filter(type -> type.getKey().matches("application/([\\w.-]+\\+)?json(;[ -~]*)?|\\*/\\*"))
                .findFirst();
    }

    <T> T resolved(T part, Function<T, String> reference, Function<Components, Map<String, T>> section) {
        var current = part;
        for (var hops = 0; reference.apply(current) != null; hops++) {
            current = target(reference.apply(current), section.apply(components), hops);
        }
        return current;
    }

    private static <T> T target(String reference, Map<String, T> section, int hops) {
        if (!reference.startsWith("#")) {
            throw new CannotGenerate("refers to another document");
        }
        var target = entries(section).get(StringUtils.substringAfterLast(reference, "/"));
        if (target == null || !reference.matches("#/components/\\w+/[^/]+") || hops > MOST_PARTS) {
            throw new CannotGenerate("cannot resolve " + reference);
        }
        return target;
    }

    /** @param schema null for any value */
    SchemaShape shape(Schema<?> schema) {
        var parts = new ArrayList<Schema<?>>();
        var hasAlternatives = collect(schema, parts);
        return new SchemaShape(parts, hasAlternatives);
    }

    /** Takes the first alternative that is not null, and says whether there are others. */
    private boolean collect(Schema<?> schema, List<Schema<?>> parts) {
        if (schema == null
                || (schema.get$ref() != null
                        && parts.stream().anyMatch(known -> schema.get$ref().equals(known.get$ref())))) {
            return false;
        }
        if (parts.size() > MOST_PARTS) {
            throw new CannotGenerate("a schema has more than " + MOST_PARTS + " parts");
        }
        parts.add(schema);
        var others = schema.get$ref() != null && collect(target(schema.get$ref(), components.getSchemas(), 0), parts);
        for (Schema<?> part : items(schema.getAllOf())) {
            others |= collect(part, parts);
        }
        var choices = new ArrayList<Schema<?>>();
        items(schema.getOneOf()).forEach(choices::add);
        items(schema.getAnyOf()).forEach(choices::add);
        choices.removeIf(choice -> SchemaShape.types(choice).equals(List.of("null")));
        return (!choices.isEmpty() && collect(choices.get(0), parts)) || others || choices.size() > 1;
    }
}
