package aeterna.chaos.yaml;

import aeterna.chaos.model.Problem;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** Parses YAML into nodes, and rejects excessive alias expansion. */
final class Parser {
    /** The limit per document after alias expansion, about ten times the largest real files. */
    private static final long MAX_VALUES = 1_000_000;

    /** Each repair parses the text again. */
    private static final int MAX_REPAIRS = 1000;

    private Parser() {}

    /**
     * The roots of all documents.
     *
     * @param file what messages call the text
     * @param label see {@link NodePlace}
     */
    static List<Node> roots(String file, String label, String text) {
        var readable = KubectlSyntax.separated(text);
        for (int repairs = 0; ; repairs++) {
            try {
                return compose(file, label, readable);
            } catch (YamlEngineException malformed) {
                var repaired = malformed instanceof MarkedYamlEngineException marked && repairs < MAX_REPAIRS
                        ? KubectlSyntax.repaired(readable, marked)
                        : Optional.<String>empty();
                readable = repaired.orElseThrow(() -> Malformed.text(
                        file, label.equals(NodePlace.MADE) ? 0 : NodePlace.above(label), text, malformed));
            }
        }
    }

    private static List<Node> compose(String file, String label, String text) {
        var settings = LoadSettings.builder()
                // The reader copies its window at every refill, so a small buffer makes one long value cost quadratic
                // time.
                .setBufferSize(text.length() + 2)
                .setLabel(label)
                .setAllowDuplicateKeys(false)
                .setUseMarks(true)
                .setCodePointLimit(Integer.MAX_VALUE)
                .setMaxAliasesForCollections(Integer.MAX_VALUE)
                .build();
        try {
            var roots = new ArrayList<Node>();
            new Compose(settings).composeAllFromString(text).forEach(roots::add);
            if (text.indexOf('*') >= 0) {
                roots.forEach(root -> requireFinite(file, root));
            }
            return roots;
        } catch (StackOverflowError tooDeep) {
            throw new Problem(file + " is nested thousands of levels deep", "Reduce the nesting.", tooDeep);
        }
    }

    private static void requireFinite(String file, Node root) {
        if (values(root, new IdentityHashMap<>()) > MAX_VALUES) {
            throw new Problem(
                    file + ": its aliases expand to more than " + MAX_VALUES + " values",
                    "Write the values out, or use fewer aliases (*name).");
        }
    }

    /** Counts the values below a node, with aliases expanded. */
    private static long values(Node node, Map<Node, Long> known) {
        var before = known.get(node);
        if (before != null) {
            return before;
        }
        // A placeholder above the limit, so that a cyclic alias is rejected.
        known.put(node, MAX_VALUES + 1);
        var values = 1L;
        if (node instanceof MappingNode mapping) {
            for (var tuple : mapping.getValue()) {
                values += values(tuple.getKeyNode(), known) + values(tuple.getValueNode(), known);
            }
        } else if (node instanceof SequenceNode sequence) {
            for (var item : sequence.getValue()) {
                values += values(item, known);
            }
        }
        known.put(node, Math.min(values, MAX_VALUES + 1));
        return known.get(node);
    }
}
