package aeterna.chaos.client.http;

import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * How often one answer names a key, or its value if the write has one.
 *
 * @param mentions anywhere in its text
 * @param elements in how many elements of one JSON array, at most; 0 when the answer is not JSON
 * @param traces the signs that a record exists, whatever its value; 0 if the write has no value
 */
record KeySighting(int mentions, int elements, int traces) {
    static KeySighting of(String answer, Pattern token, int traces) {
        var mentions = (int) token.matcher(answer).results().count();
        return new KeySighting(mentions, mentions < 2 ? mentions : elements(HttpAnswer.parse(answer), token), traces);
    }

    /** Whether the record exists without its value. */
    boolean corrupted(KeySighting neverWritten) {
        return mentions == 0 && traces > neverWritten.traces;
    }

    private static int elements(JsonNode node, Pattern token) {
        var most = node.isString() && token.matcher(node.asString()).find() ? 1 : 0;
        var naming = 0;
        for (var child : node) {
            var inChild = elements(child, token);
            most = Math.max(most, inChild);
            naming += inChild > 0 ? 1 : 0;
        }
        return node.isArray() ? Math.max(most, naming) : most;
    }

    /**
     * A number that grows in proportion to the stored copies. In JSON that is the array elements, because a cursor or a link outside
     * the array may name some keys and not others.
     *
     * @param echoes how often an answer names the key that was asked for even if it is not stored
     */
    int weight(int echoes) {
        return elements > 0 ? elements : mentions - echoes;
    }
}
