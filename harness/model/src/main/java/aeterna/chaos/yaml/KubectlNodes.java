package aeterna.chaos.yaml;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * Copies a document as kubectl reads it: aliases and merge keys are expanded, and the last of two equal keys wins. Positions are kept.
 *
 * @param replacement gives the new text for a key and the text of its scalar value
 */
record KubectlNodes(BinaryOperator<String> replacement) {
    private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");

    Node copy(String key, Node node) {
        if (node instanceof MappingNode mapping) {
            var tuples = new LinkedHashMap<String, NodeTuple>();
            collect(mapping, tuples);
            return new MappingNode(
                    Tag.MAP,
                    true,
                    new ArrayList<>(tuples.values()),
                    mapping.getFlowStyle(),
                    node.getStartMark(),
                    node.getEndMark());
        }
        if (node instanceof SequenceNode list) {
            var items = list.getValue().stream().map(item -> copy("", item)).toList();
            return new SequenceNode(Tag.SEQ, true, items, list.getFlowStyle(), node.getStartMark(), node.getEndMark());
        }
        return scalar(key, (ScalarNode) node);
    }

    /** Unlike the YAML specification, kubectl lets a merged mapping override the keys above it. */
    private void collect(MappingNode mapping, Map<String, NodeTuple> tuples) {
        for (var tuple : mapping.getValue()) {
            var key = Patch.text(tuple.getKeyNode());
            var value = tuple.getValueNode();
            var merged = value instanceof SequenceNode list ? list.getValue() : List.of(value);
            if (key.equals("<<") && merged.stream().allMatch(MappingNode.class::isInstance)) {
                for (int i = merged.size() - 1; i >= 0; i--) {
                    collect((MappingNode) merged.get(i), tuples);
                }
            } else {
                tuples.put(key, new NodeTuple(copy("", tuple.getKeyNode()), copy(key, value)));
            }
        }
    }

    private Node scalar(String key, ScalarNode node) {
        var text = node.getValue();
        var tag = node.getTag();
        if (node.isResolved() ? node.isPlain() && NULLS.contains(text) : tag.equals(Tag.NULL)) {
            return like(node, Tag.NULL, "null", ScalarStyle.PLAIN);
        }
        if (tag.equals(Tag.BINARY) && text.matches("[A-Za-z0-9+/\\s]{2,}[=\\s]*")) {
            return quoted(node, new String(Base64.getMimeDecoder().decode(text), StandardCharsets.UTF_8));
        }
        var next = replacement.apply(key, text);
        if (!next.equals(text)) {
            return quoted(node, next);
        }
        if (node.isResolved()) {
            return like(node, tag, text, node.getScalarStyle());
        }
        return Set.of(Tag.INT, Tag.FLOAT, Tag.BOOL).contains(tag)
                ? like(node, tag, text, ScalarStyle.PLAIN)
                : quoted(node, text);
    }

    private static Node quoted(ScalarNode original, String text) {
        return like(original, Tag.STR, text, ScalarStyle.DOUBLE_QUOTED);
    }

    private static Node like(ScalarNode original, Tag tag, String text, ScalarStyle style) {
        return new ScalarNode(tag, true, text, style, original.getStartMark(), original.getEndMark());
    }
}
