package aeterna.chaos.client.http;

import aeterna.chaos.client.ApiDescription;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Looks for a field such as {@code items.[].id} in an answer. A null or an empty list shows nothing about the fields below it. */
final class AnswerFields {
    private AnswerFields() {}

    /** Whether the answer has it, in every element of a list. */
    static boolean has(JsonNode answer, String field) {
        return has(answer, segments(field));
    }

    /** Whether the answer lacks it, in every element of a list. */
    static boolean lacks(JsonNode answer, String field) {
        return lacks(answer, segments(field));
    }

    /** Its name in messages. */
    static String shown(String field) {
        return field.replace("." + ApiDescription.ELEMENTS, ApiDescription.ELEMENTS);
    }

    private static List<String> segments(String field) {
        return List.of(field.split("\\.", -1));
    }

    private static boolean has(JsonNode node, List<String> path) {
        if (path.isEmpty()) {
            return !node.isMissingNode();
        }
        var rest = path.subList(1, path.size());
        return path.get(0).equals(ApiDescription.ELEMENTS)
                ? node.isArray() && !node.isEmpty() && node.valueStream().allMatch(element -> has(element, rest))
                : has(node.path(path.get(0)), rest);
    }

    private static boolean lacks(JsonNode node, List<String> path) {
        if (path.isEmpty() || node.isNull() || node.isMissingNode()) {
            return node.isMissingNode();
        }
        var rest = path.subList(1, path.size());
        return path.get(0).equals(ApiDescription.ELEMENTS)
                ? !node.isArray() || (!node.isEmpty() && node.valueStream().allMatch(element -> lacks(element, rest)))
                : lacks(node.path(path.get(0)), rest);
    }
}
