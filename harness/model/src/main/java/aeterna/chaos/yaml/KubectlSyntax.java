package aeterna.chaos.yaml;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;

/** Rewrites syntax that kubectl and Helm accept and the parser does not. Line numbers are kept. */
final class KubectlSyntax {
    private static final Pattern BYTE_ORDER_MARK = Pattern.compile("(?<=\\n)\\uFEFF");
    private static final Pattern JSON = Pattern.compile("\\s*+\\{");
    private static final Pattern NEXT_OBJECT = Pattern.compile("(\\}\\s*\\n)\\{");
    private static final Map<Character, String> ESCAPES = Map.of('\'', "x27", 'L', "u2028", 'P', "u2029", '\t', "t");

    private KubectlSyntax() {}

    /** Separates files that were concatenated: each may have a byte order mark, and JSON objects need no {@code ---}. */
    static String separated(String text) {
        var plain = text.indexOf('\uFEFF', 1) < 0
                ? text
                : BYTE_ORDER_MARK.matcher(text).replaceAll("");
        return JSON.matcher(plain).lookingAt() ? NEXT_OBJECT.matcher(plain).replaceAll("$1--- {") : plain;
    }

    /** The text without that error; empty if kubectl reports it too. Only the parser knows whether a character is in a string. */
    static Optional<String> repaired(String text, MarkedYamlEngineException error) {
        var problem = String.valueOf(error.getProblem());
        return error.getProblemMark()
                .filter(mark -> mark.getIndex() < text.codePointCount(0, text.length()))
                .map(mark -> text.offsetByCodePoints(0, mark.getIndex()))
                .flatMap(index -> replacement(problem, text.charAt(index))
                        .map(other -> text.substring(0, index) + other + text.substring(index + 1)));
    }

    private static Optional<String> replacement(String problem, char found) {
        if (problem.startsWith("found unknown escape character")) {
            return Optional.ofNullable(ESCAPES.get(found));
        }
        return found == '#' && problem.startsWith("expected chomping") ? Optional.of(" #") : Optional.empty();
    }
}
