package aeterna.chaos.yaml;

import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** Converts to block style. Kubernetes tools parse a text that starts with a brace as JSON. */
final class Blocks {
    private Blocks() {}

    static Node of(Node node) {
        if (node instanceof MappingNode mapping) {
            return new MappingNode(
                    mapping.getTag(),
                    mapping.getValue().stream()
                            .map(tuple -> new NodeTuple(tuple.getKeyNode(), of(tuple.getValueNode())))
                            .collect(Collectors.toList()),
                    FlowStyle.BLOCK);
        }
        return node instanceof SequenceNode list
                ? new SequenceNode(
                        list.getTag(),
                        list.getValue().stream().map(Blocks::of).collect(Collectors.toList()),
                        FlowStyle.BLOCK)
                : node;
    }
}
