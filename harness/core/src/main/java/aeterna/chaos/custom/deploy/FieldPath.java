package aeterna.chaos.custom.deploy;

import aeterna.chaos.yaml.Yaml;
import java.util.Optional;
import java.util.regex.Pattern;

/** Locates a field from an API server error, such as {@code spec.template.spec.containers[name="web"].image}. */
final class FieldPath {
    private static final Pattern STEP = Pattern.compile("\\[(?<item>[^]]*)]|(?<key>[^.\\[\\]]+)");
    private static final Pattern NAMED = Pattern.compile("(?<key>\\w+)=\"?(?<value>[^\",]*)\"?.*");

    private FieldPath() {}

    /** The field, or its nearest ancestor: the API server also reports fields that it has defaulted. */
    static Yaml in(Yaml object, String field) {
        var found = object;
        var steps = STEP.matcher(field);
        while (steps.find()) {
            var next = steps.group("key") == null ? item(found, steps.group("item")) : found.at(steps.group("key"));
            if (next.isEmpty()) {
                return found;
            }
            found = next.get();
        }
        return found;
    }

    private static Optional<Yaml> item(Yaml within, String which) {
        if (!within.isList()) {
            return within.at(which);
        }
        var items = within.list();
        if (which.matches("\\d{1,6}")) {
            return items.stream().skip(Long.parseLong(which)).findFirst();
        }
        var named = NAMED.matcher(which);
        return named.matches()
                ? items.stream()
                        .filter(item -> item.is(named.group("value"), named.group("key")))
                        .findFirst()
                : Optional.empty();
    }
}
