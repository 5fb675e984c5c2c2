package aeterna.chaos.format.migration;

import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The steps that bring a stored JSON object to its current form, in order. A key with the value null counts as missing. */
public final class Migration {
    private static final JsonMapper JSON = JsonMapper.shared();

    private final Consumer<ObjectNode> steps;

    private Migration(Consumer<ObjectNode> steps) {
        this.steps = steps;
    }

    public static Migration none() {
        return new Migration(stored -> {});
    }

    /** A copy that gives each of these keys that value if it is missing. */
    public Migration withDefault(Object value, String... keys) {
        JsonNode tree = JSON.valueToTree(value);
        return then(stored -> {
            for (var key : keys) {
                if (!stored.hasNonNull(key)) {
                    stored.set(key, tree);
                }
            }
        });
    }

    /** A copy that computes a missing key from the other keys of the object. */
    Migration withDerived(String key, Function<JsonNode, ?> value) {
        return then(stored -> {
            if (!stored.hasNonNull(key)) {
                stored.set(key, JSON.valueToTree(value.apply(stored)));
            }
        });
    }

    Migration then(Consumer<ObjectNode> step) {
        return new Migration(steps.andThen(step));
    }

    /** Converts an object in place. Any other node is left for the reader to accept or reject. */
    public void apply(JsonNode stored) {
        if (stored instanceof ObjectNode object) {
            steps.accept(object);
        }
    }
}
