package aeterna.chaos.yaml;

import java.util.Optional;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.Node;

/**
 * A node's position in its file. Only the parser's label stays with a node that is patched into another document, so the label encodes the
 * file name and the line offset.
 *
 * @param line from 0
 * @param column from 0
 */
record NodePlace(String file, int line, int column) {
    /** The label of generated nodes. */
    static final String MADE = "made";

    /** The label of a text in a file. */
    static String label(String file, int above) {
        return above + " " + file;
    }

    /** The line offset in a label. */
    static int above(String label) {
        return Integer.parseInt(label.substring(0, label.indexOf(' ')));
    }

    /** Where a node begins; empty for a generated node. */
    static Optional<NodePlace> of(Node node) {
        return node.getStartMark().filter(mark -> !mark.getName().equals(MADE)).map(NodePlace::of);
    }

    static NodePlace of(Mark mark) {
        var label = mark.getName();
        return new NodePlace(label.substring(label.indexOf(' ') + 1), above(label) + mark.getLine(), mark.getColumn());
    }
}
