package aeterna.chaos.driver.openapi;

import aeterna.chaos.client.ApiDescription;
import io.swagger.v3.oas.models.media.Schema;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The fields of an answer's schema, such as {@code items.[].id}, and those that it must have. */
record PromisedFields(List<String> all, Set<String> required) {
    static final PromisedFields NONE = new PromisedFields(List.of(), Set.of());

    private static final int DEEPEST = 5;
    private static final int MOST_FIELDS = 200;

    private record SchemaPlace(String prefix, Schema<?> schema, boolean required, int depth) {}

    /** A level is taken whole or not at all, so that two versions of a large schema do not differ by where they were cut. */
    static PromisedFields of(Schema<?> schema, DocumentParts parts) {
        var all = new ArrayList<String>();
        var required = new HashSet<String>();
        var pending = new ArrayDeque<>(List.of(new SchemaPlace("", schema, true, 0)));
        for (var depth = 0; !pending.isEmpty() && pending.peek().depth() < DEEPEST; ) {
            var place = pending.remove();
            if (place.depth() > depth && all.size() > MOST_FIELDS) {
                break;
            }
            depth = place.depth();
            SchemaShape shape;
            try {
                shape = parts.shape(place.schema());
            } catch (CannotGenerate unknown) {
                continue;
            }
            var certain = place.required() && !shape.hasAlternatives();
            if (shape.type().equals("array")) {
                pending.add(new SchemaPlace(
                        place.prefix() + ApiDescription.ELEMENTS + ".", shape.items(), certain, depth + 1));
            }
            for (var property : shape.properties().entrySet()) {
                var name = property.getKey();
                if (!name.contains(".")
                        && !Boolean.TRUE.equals(property.getValue().getWriteOnly())) {
                    var field = place.prefix() + name;
                    all.add(field);
                    if (certain && shape.requires(name)) {
                        required.add(field);
                    }
                    pending.add(new SchemaPlace(field + ".", property.getValue(), required.contains(field), depth + 1));
                }
            }
        }
        return new PromisedFields(List.copyOf(all), Set.copyOf(required));
    }
}
