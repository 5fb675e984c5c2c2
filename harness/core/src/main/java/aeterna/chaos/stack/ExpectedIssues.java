package aeterna.chaos.stack;

import aeterna.chaos.format.Nearest;
import aeterna.chaos.model.Issue;
import aeterna.chaos.model.Topology;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The known issues of a profile, in file order. An issue whose reason begins with {@code sometimes:} may be absent. */
public record ExpectedIssues(List<KnownIssue> entries) {
    private static final String ANY = "any";
    private static final String SOMETIMES = "sometimes:";

    public ExpectedIssues {
        entries = List.copyOf(entries);
    }

    /**
     * One known issue.
     *
     * @param zones the topologies to which it applies, such as {@code 2 zones} or {@code any}
     * @param place its position in the profile
     */
    public record KnownIssue(Issue.Kind kind, String object, String zones, String because, Yaml place) {}

    public static ExpectedIssues none() {
        return new ExpectedIssues(List.of());
    }

    /** Reads a profile's {@code expected}: kind, object, zones, reason. */
    static ExpectedIssues read(Yaml expected, UnaryOperator<String> currentCheckName) {
        var entries = new ArrayList<KnownIssue>();
        expected.map().forEach((kind, objects) -> {
            var known = kind(objects, kind);
            objects.map()
                    .forEach((object, zones) -> zones.map()
                            .forEach((where, because) -> entries.add(new KnownIssue(
                                    known,
                                    known.equals(Issue.Kind.UNSTEADY) ? currentCheckName.apply(object) : object,
                                    zones(because, where),
                                    because.text(),
                                    because))));
        });
        return new ExpectedIssues(entries);
    }

    private static Issue.Kind kind(Yaml place, String name) {
        try {
            return new Issue.Kind(name);
        } catch (IllegalArgumentException noName) {
            throw place.problem(noName.getMessage(), "Use a rule id from `./chaos audit --rules`.");
        }
    }

    private static String zones(Yaml place, String where) {
        if (!where.equals(ANY) && !where.matches("[1-9] zones?")) {
            throw place.problem("invalid number of zones '" + where + "'", "Use 'any' or a number, such as '2 zones'.");
        }
        return where;
    }

    /** Rejects an issue of any other kind, because a mistyped kind would never match. */
    public void requireKinds(Set<Issue.Kind> kinds) {
        for (var known : entries) {
            if (!kinds.contains(known.kind())) {
                throw known.place()
                        .problem(
                                "unknown kind of finding '" + known.kind() + "'",
                                Nearest.remedy(
                                        known.kind().id(),
                                        kinds.stream().map(Issue.Kind::id).toList()));
            }
        }
    }

    public ExpectedIssues on(Topology topology) {
        var zones = topology.zones().size() + (topology.zones().size() == 1 ? " zone" : " zones");
        return new ExpectedIssues(entries.stream()
                .filter(known -> known.zones().equals(ANY) || known.zones().equals(zones))
                .toList());
    }

    public ExpectedIssues ofKinds(Set<Issue.Kind> kinds) {
        return new ExpectedIssues(
                entries.stream().filter(known -> kinds.contains(known.kind())).toList());
    }

    /** The issues that match one of the findings. */
    public ExpectedIssues among(List<Issue> found) {
        return new ExpectedIssues(entries.stream()
                .filter(known -> found.stream().anyMatch(issue -> issue.sameAs(known.kind(), known.object())))
                .toList());
    }

    /** The reason for a known issue; empty if it is not listed. */
    public Optional<String> because(Issue.Kind kind, String object) {
        return entries.stream()
                .filter(known -> known.kind().equals(kind) && known.object().equals(object))
                .map(KnownIssue::because)
                .findFirst();
    }

    public boolean has(Issue.Kind kind, String object) {
        return because(kind, object).isPresent();
    }

    public boolean has(Issue issue) {
        return has(issue.kind(), issue.object());
    }

    /** The issues that should have been found, but were not. */
    public List<KnownIssue> missingFrom(List<Issue> found) {
        var missing = new TreeMap<String, KnownIssue>();
        for (var known : entries) {
            if (!known.because().startsWith(SOMETIMES)
                    && found.stream().noneMatch(issue -> issue.sameAs(known.kind(), known.object()))) {
                missing.put(known.kind() + " " + known.object(), known);
            }
        }
        return List.copyOf(missing.values());
    }
}
