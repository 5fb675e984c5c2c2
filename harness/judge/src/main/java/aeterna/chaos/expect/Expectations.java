package aeterna.chaos.expect;

import aeterna.chaos.format.Nearest;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.Expectation.Word;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.PromiseIds;
import aeterna.chaos.model.Reason;
import aeterna.chaos.time.DurationText;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The expected results other than HELD, read from a file that is keyed by scenario, profile and provider:
 *
 * <pre>
 * PostgresPrimaryLossScenario.aStandbyTakesOver:
 *   as-documented:
 *     any: "BROKEN: every commit waits for both standbys"
 *     kind: HELD
 * </pre>
 *
 * A scenario is a class, a {@code Class.method}, or a {@code Class.method[case]}. A profile or provider may be {@code any}. The
 * most specific entry wins: first by scenario, then by profile, then by provider.
 */
public final class Expectations {
    private static final String ANY = "any";

    /** Captures the outcome, the promises that may break and the reason. It matches any text, so that errors can be specific. */
    private static final Pattern OUTCOME =
            Pattern.compile("([^:]*?)(?:\\(([^()]*)\\)\\s*)?(?::(.*))?\\z", Pattern.DOTALL);

    /** One promise that may break: {@code ID [until healed] [under TIME] [or never]}. */
    private static final Pattern ITEM = Pattern.compile(
            "(.+?)(\\s+until\\s+healed)?(?:\\s+under\\s+(\\d.*?))?(\\s+or\\s+never)?\\z", Pattern.DOTALL);

    private final Map<List<String>, Expectation> expected = new HashMap<>();

    /** Where each was read, for messages. */
    private final Map<Expectation, Yaml> places = new HashMap<>();

    /** By identity, because two entries may have the same text. */
    private final IdentityHashMap<Expectation, EntrySource> sources = new IdentityHashMap<>();

    /** An entry's file and line, and its keys as the user wrote them. */
    record EntrySource(String place, String name, String profile) {}

    private Expectations() {}

    /** Everything is expected to be HELD. */
    public static Expectations none() {
        return new Expectations();
    }

    /**
     * Reads a file.
     *
     * @throws aeterna.chaos.model.Problem naming the line when it is malformed
     */
    public static Expectations read(Path file) {
        return of(Yaml.read(file));
    }

    public static Expectations of(Yaml root) {
        var all = new Expectations();
        root.map()
                .forEach((scenario, profiles) -> profiles.map()
                        .forEach((profile, providers) -> providers.map().forEach((provider, value) -> {
                            var expectation = expectation(value);
                            all.expected.put(List.of(scenario, profile, provider), expectation);
                            all.places.putIfAbsent(expectation, value);
                            all.sources.put(expectation, new EntrySource(value.place(), scenario, profile));
                        })));
        return all;
    }

    /**
     * The expectations of a custom stack.
     *
     * @param entries each for an experiment, or for all experiments of a fault kind
     * @param storedName turns the name of an entry into the one that histories have
     */
    public static Expectations ofStack(String stack, List<ExpectedVerdict> entries, UnaryOperator<String> storedName) {
        var all = new Expectations();
        for (var entry : entries) {
            var name = entry.fault().text();
            all.expected.put(List.of(stack + "." + storedName.apply(name), ANY, ANY), entry.expectation());
            all.sources.put(entry.expectation(), new EntrySource(entry.fault().place(), name, ANY));
        }
        return all;
    }

    /** Merges both. The other's entries take precedence. */
    public Expectations and(Expectations other) {
        var all = new Expectations();
        for (var part : List.of(this, other)) {
            all.expected.putAll(part.expected);
            all.places.putAll(part.places);
            all.sources.putAll(part.sources);
        }
        return all;
    }

    Optional<EntrySource> source(Expectation expectation) {
        return Optional.ofNullable(sources.get(expectation));
    }

    /** As {@link #requireNamed(Yaml, Expectation, List, List)}, for one that was read from this file. */
    public void requireNamed(Expectation expectation, List<Promise> promises, List<String> implicit) {
        if (places.containsKey(expectation)) {
            requireNamed(places.get(expectation), expectation, promises, implicit);
        }
    }

    /**
     * Refuses an expectation with a name that means none of the promises, or a ceiling on a promise that measures no time.
     *
     * @param implicit the ids of the checks that apply without being promised
     */
    public static void requireNamed(
            Yaml place, Expectation expectation, List<Promise> promises, List<String> implicit) {
        for (var name : expectation.mayBreak()) {
            var named = promises.stream()
                    .filter(promise -> Expectation.names(name, promise.id(), promise.toString()))
                    .toList();
            if (named.isEmpty() && !implicit.contains(name)) {
                var ids = Stream.concat(promises.stream().map(Promise::id), implicit.stream())
                        .distinct()
                        .toList();
                throw place.problem(
                        "unknown promise '" + name + "'",
                        "Use one of these promise ids: " + String.join(", ", ids) + ".");
            }
            if (expectation.ceilings().containsKey(name)
                    && named.stream().allMatch(promise -> promise.limit().isEmpty())) {
                throw place.problem(
                        "'" + name + "' measures no time, so it cannot have a ceiling", "Remove 'under' and the time.");
            }
            var ending = expectation.endings().get(name);
            if (ending == Expectation.WorstEnding.NEVER
                    && named.stream().allMatch(promise -> promise.limit().isEmpty())) {
                throw place.problem("'" + name + "' measures no time", "Remove 'or never'.");
            }
            if (ending == Expectation.WorstEnding.UNTIL_HEALED
                    && named.stream().noneMatch(promise -> PromiseIds.covers("recoveryTime", promise.id()))) {
                throw place.problem(
                        "'until healed' applies only to recoveryTime, not to '" + name + "'",
                        "Remove it, or write 'or never'.");
            }
        }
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

    /** One outcome, as a file has it: {@code HELD}, or another with its reason, as in {@code BROKEN (recoveryTime under 90s): reason}. */
    public static Expectation expectation(Yaml value) {
        var text = value.isMapping() ? pair(value) : value.text();
        var parts = OUTCOME.matcher(text).results().findFirst().orElseThrow();
        var word = parts.group(1).strip();
        var reason = parts.group(3) == null ? "" : parts.group(3).strip();
        for (var known : Word.values()) {
            if (known.toString().equals(word)) {
                if (reason.isEmpty() != (known == Word.HELD)) {
                    throw value.problem(
                            known == Word.HELD ? "HELD does not take a reason" : word + " requires a reason",
                            "Write 'HELD', 'BROKEN: reason', 'HELD or BROKEN: reason' or 'NOT APPLICABLE: reason'.");
                }
                return listing(value, known, reason, parts.group(2));
            }
        }
        throw value.problem(
                "unknown expected result '" + word + "'",
                "Use one of: " + Stream.of(Word.values()).map(Word::toString).collect(Collectors.joining(", ")) + ".");
    }

    private static Expectation listing(Yaml value, Word word, String reason, String listed) {
        if (listed == null) {
            return new Expectation(word, reason);
        }
        if (word == Word.HELD) {
            throw value.problem(word + " does not take a list of promises", "Remove '(" + listed + ")'.");
        }
        var items = Stream.of(listed.split(",", -1)).map(String::strip).toList();
        if (word == Word.NOT_APPLICABLE) {
            return new Expectation(
                    word,
                    reason,
                    List.of(),
                    Map.of(),
                    items.stream().map(code -> voidReason(value, code)).toList(),
                    Map.of());
        }
        if (items.contains("")) {
            throw value.problem(
                    "a promise id is missing in '(" + listed + ")'",
                    "List each promise that may break, as in 'BROKEN (recoveryTime, redundancyTime): reason'.");
        }
        var names = new ArrayList<String>();
        var ceilings = new HashMap<String, Duration>();
        var endings = new HashMap<String, Expectation.WorstEnding>();
        for (var item : items) {
            var parts = ITEM.matcher(item).results().findFirst().orElseThrow();
            var name = parts.group(1);
            // The key of a stack file's promise is in no promise's text.
            var id = name.equals("nothing lost") ? "noDataLoss" : name;
            names.add(id);
            if (parts.group(3) != null) {
                if (parts.group(3).contains("until")) {
                    throw value.problem(
                            "the words of '" + item + "' are in the wrong order",
                            "Write 'ID until healed under TIME'.");
                }
                ceilings.put(id, duration(value, parts.group(3)));
            }
            if (parts.group(4) != null) {
                endings.put(id, Expectation.WorstEnding.NEVER);
            } else if (parts.group(2) != null) {
                endings.put(id, Expectation.WorstEnding.UNTIL_HEALED);
            }
        }
        return new Expectation(word, reason, names, ceilings, List.of(), endings);
    }

    private static Duration duration(Yaml value, String text) {
        try {
            return DurationText.parse(text);
        } catch (Problem unreadable) {
            throw value.problem(unreadable.getMessage(), unreadable.remedy());
        }
    }

    private static Reason voidReason(Yaml value, String code) {
        var codes = Reason.ofVoid().stream().collect(Collectors.toMap(Reason::code, reason -> reason));
        if (!codes.containsKey(code)) {
            throw value.problem(
                    "unknown reason code '" + code + "': NOT APPLICABLE takes reason codes, not promises",
                    Nearest.remedy(code, codes.keySet()));
        }
        return codes.get(code);
    }

    private static String pair(Yaml value) {
        var pairs = value.map();
        if (pairs.size() != 1) {
            throw value.problem("expected one result here, but found " + pairs.size(), "Keep one of them.");
        }
        var only = pairs.entrySet().iterator().next();
        return only.getKey() + ": " + only.getValue().text();
    }
}
