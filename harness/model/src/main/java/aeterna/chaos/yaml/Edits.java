package aeterna.chaos.yaml;

import java.util.ArrayList;
import java.util.List;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** Converts a patch to text edits that preserve the remaining formatting and comments. */
final class Edits {
    private final List<Edit> edits = new ArrayList<>();

    private Edits() {}

    /** Empty if the patch removes a value, or replaces one whose end cannot be located. */
    static List<Edit> of(Node base, Node patch) {
        var found = new Edits();
        return found.collect(base, patch) ? List.copyOf(found.edits) : List.of();
    }

    private boolean collect(Node base, Node patch) {
        if (NodePlace.of(base).isEmpty()) {
            return false;
        }
        if (base instanceof MappingNode mapping && patch instanceof MappingNode changes) {
            return merge(mapping, changes);
        }
        if (base instanceof SequenceNode list && patch instanceof SequenceNode changes && Patch.named(changes)) {
            return changes.getValue().stream()
                    .allMatch(change -> Patch.namesake(list, change)
                            .filter(item -> collect(item, change))
                            .isPresent());
        }
        return replace(base, patch);
    }

    private boolean merge(MappingNode base, MappingNode changes) {
        var added = new ArrayList<NodeTuple>();
        for (var change : changes.getValue()) {
            var there = Patch.value(base, Patch.text(change.getKeyNode()));
            if (change.getValueNode().getTag().equals(Tag.NULL)
                    || (there.isPresent() && !collect(there.get(), change.getValueNode()))) {
                return false;
            }
            if (there.isEmpty()) {
                added.add(change);
            }
        }
        if (!added.isEmpty()) {
            insert(base, added);
        }
        return true;
    }

    /** Inserts before the first key, the only position with a known indentation. */
    private void insert(MappingNode base, List<NodeTuple> added) {
        var place = NodePlace.of(base).orElseThrow();
        if (base.getFlowStyle() == FlowStyle.BLOCK) {
            var indentation = " ".repeat(place.column());
            var lines = dumped(new MappingNode(Tag.MAP, added, FlowStyle.BLOCK), FlowStyle.BLOCK);
            edit(place, place, lines.replace("\n", "\n" + indentation) + "\n" + indentation);
        } else {
            var inside = new NodePlace(place.file(), place.line(), place.column() + 1);
            var text = dumped(new MappingNode(Tag.MAP, added, FlowStyle.FLOW), FlowStyle.FLOW);
            edit(
                    inside,
                    inside,
                    text.substring(1, text.length() - 1) + (base.getValue().isEmpty() ? "" : ", "));
        }
    }

    private boolean replace(Node base, Node patch) {
        var place = NodePlace.of(base).orElseThrow();
        var end = base.getEndMark().map(NodePlace::of);
        // A block's end mark is the start of the next node, so it may include unrelated comments.
        if (end.isEmpty() || end.get().line() != place.line() || isBlock(base)) {
            return false;
        }
        edit(place, end.get(), dumped(patch, FlowStyle.FLOW));
        return true;
    }

    private static boolean isBlock(Node node) {
        return (node instanceof MappingNode mapping && mapping.getFlowStyle() == FlowStyle.BLOCK)
                || (node instanceof SequenceNode sequence && sequence.getFlowStyle() == FlowStyle.BLOCK);
    }

    private void edit(NodePlace from, NodePlace to, String text) {
        edits.add(new Edit(from.line(), from.column(), to.line(), to.column(), text));
    }

    private static String dumped(Node node, FlowStyle style) {
        return Yaml.emitted(styled(node, style)).strip();
    }

    private static Node styled(Node node, FlowStyle style) {
        if (node instanceof MappingNode mapping) {
            var tuples = mapping.getValue().stream()
                    .map(tuple -> new NodeTuple(tuple.getKeyNode(), styled(tuple.getValueNode(), style)))
                    .toList();
            return new MappingNode(Tag.MAP, tuples, tuples.isEmpty() ? FlowStyle.FLOW : style);
        }
        if (node instanceof SequenceNode sequence) {
            var items = sequence.getValue().stream()
                    .map(item -> styled(item, style))
                    .toList();
            return new SequenceNode(Tag.SEQ, items, items.isEmpty() ? FlowStyle.FLOW : style);
        }
        return node;
    }
}
