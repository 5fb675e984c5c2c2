package aeterna.chaos.expect;

import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.Expectation.Word;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What runs are expected to end with when that is not HELD, from a file of scenario, profile and provider, in that order:
 *
 * <pre>
 * PostgresPrimaryLossScenario.aStandbyTakesOver:
 *   as-documented:
 *     any:
 *       BROKEN: ANY 2 of 2 standbys
 *     kind: HELD
 * </pre>
 *
 * A scenario is a class, for all its methods, one {@code Class.method}, or one case of it, {@code Class.method[case]}; a profile or a
 * provider may be {@code any}. What is said more narrowly wins: the case over the method over the class, then the named profile,
 * then the named provider.
 */
public final class Expectations {
    private static final String ANY = "any";

    /** The word, the promises that may break, the reason; any text matches, so that what is wrong with it can be said. */
    private static final Pattern OUTCOME =
            Pattern.compile("([^:]*?)(?:\\(([^()]*)\\)\\s*)?(?::(.*))?\\z", Pattern.DOTALL);

    private final Map<List<String>, Expectation> expected;

    private Expectations(Map<List<String>, Expectation> expected) {
        this.expected = expected;
    }

    /** Everything is expected to be HELD. */
    public static Expectations none() {
        return new Expectations(Map.of());
    }

    /**
     * Reads a file.
     *
     * @throws aeterna.chaos.model.Problem naming the line when it is malformed
     */
    public static Expectations read(Path file) {
        return of(Yaml.read(file));
    }

    static Expectations of(Yaml root) {
        Map<List<String>, Expectation> expected = new HashMap<>();
        root.map()
                .forEach((scenario, profiles) -> profiles.map()
                        .forEach((profile, providers) -> providers
                                .map()
                                .forEach((provider, value) ->
                                        expected.put(List.of(scenario, profile, provider), expectation(value)))));
        return new Expectations(expected);
    }

    /**
     * Those of a stack of one's own.
     *
     * @param losses by name, or by kind for all of it
     */
    public static Expectations ofStack(String stack, Map<String, Expectation> losses) {
        Map<List<String>, Expectation> expected = new HashMap<>();
        losses.forEach((loss, expectation) -> expected.put(List.of(stack + "." + loss, ANY, ANY), expectation));
        return new Expectations(expected);
    }

    /** Both: what the other file says counts where both say something. */
    public Expectations and(Expectations other) {
        var both = new HashMap<>(expected);
        both.putAll(other.expected);
        return new Expectations(both);
    }

    /**
     * What a scenario is expected to end with.
     *
     * @param scenario {@code Class.method} or {@code Class.method[case]}
     * @param providers what the testbed's provider is called, the narrowest name first
     */
    public Expectation of(String scenario, String profile, String... providers) {
        var method = scenario.replaceFirst("\\[.*", "");
        var className = method.replaceFirst("\\..*", "");
        return Stream.of(scenario, method, className)
                .flatMap(name -> Stream.of(profile, ANY).map(narrow -> List.of(name, narrow)))
                .flatMap(two -> Stream.concat(Stream.of(providers), Stream.of(ANY))
                        .map(narrow -> List.of(two.get(0), two.get(1), narrow)))
                .filter(expected::containsKey)
                .map(expected::get)
                .findFirst()
                .orElseGet(Expectation::held);
    }

    /** The scenarios that the file names, to be checked against those that exist. */
    public List<String> scenarios() {
        return expected.keySet().stream()
                .map(key -> key.get(0))
                .distinct()
                .sorted()
                .toList();
    }

    /** One outcome, as a file has it: {@code HELD}, or another with its reason, as in {@code BROKEN (served again): reason}. */
    public static Expectation expectation(Yaml value) {
        var text = value.isMapping() ? pair(value) : value.text();
        var parts = OUTCOME.matcher(text).results().findFirst().orElseThrow();
        var word = parts.group(1).strip();
        var reason = parts.group(3) == null ? "" : parts.group(3).strip();
        for (var known : Word.values()) {
            if (known.toString().equals(word)) {
                if (reason.isEmpty() != (known == Word.HELD)) {
                    throw value.problem(
                            known == Word.HELD ? "HELD needs no reason" : word + " without a reason",
                            "Write 'HELD', 'BROKEN: reason', 'HELD or BROKEN: reason' or 'NOT APPLICABLE: reason'.");
                }
                return new Expectation(known, reason, mayBreak(value, known, parts.group(2)));
            }
        }
        throw value.problem(
                "'" + word + "' is nothing that a run can be expected to end with",
                "Write " + Stream.of(Word.values()).map(Word::toString).collect(Collectors.joining(", ")) + ".");
    }

    private static List<String> mayBreak(Yaml value, Word word, String listed) {
        if (listed == null) {
            return List.of();
        }
        var promises = Stream.of(listed.split(",", -1)).map(String::strip).toList();
        if (word != Word.BROKEN && word != Word.EITHER) {
            throw value.problem(word + " breaks no promise", "Leave out '(" + listed + ")'.");
        }
        if (promises.contains("")) {
            throw value.problem(
                    "a promise is missing in '(" + listed + ")'",
                    "Write words from each that may break, as in 'BROKEN (served again, redundant again): reason'.");
        }
        return promises;
    }

    private static String pair(Yaml value) {
        var pairs = value.map();
        if (pairs.size() != 1) {
            throw value.problem("one outcome is expected here, not " + pairs.size(), "Keep one of them.");
        }
        var only = pairs.entrySet().iterator().next();
        return only.getKey() + ": " + only.getValue().text();
    }
}
