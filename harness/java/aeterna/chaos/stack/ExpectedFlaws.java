package aeterna.chaos.stack;

import aeterna.chaos.model.Flaw;
import aeterna.chaos.model.Nearest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The flaws that a profile is known to have on a testbed of some number of zones, each with its reason. One whose reason begins with
 * {@code sometimes:} need not be there.
 *
 * @param entries in the order of the file
 */
public record ExpectedFlaws(List<KnownFlaw> entries) {
    private static final String ANY = "any";
    private static final String SOMETIMES = "sometimes:";

    public ExpectedFlaws {
        entries = List.copyOf(entries);
    }

    /**
     * One of them.
     *
     * @param zones how many zones there are where it is so, such as {@code 2 zones}; or {@code any}
     * @param place where the profile says so
     */
    public record KnownFlaw(Flaw.Kind kind, String object, String zones, String because, Yaml place) {}

    /** Nothing is known to be wrong. */
    public static ExpectedFlaws none() {
        return new ExpectedFlaws(List.of());
    }

    /** Reads a profile's {@code expected}: kind, object, zones, reason. */
    static ExpectedFlaws read(Yaml expected) {
        var entries = new ArrayList<KnownFlaw>();
        expected.map().forEach((kind, objects) -> {
            var known = kind(objects, kind);
            objects.map()
                    .forEach((object, zones) -> zones.map()
                            .forEach((where, because) -> entries.add(new KnownFlaw(
                                    known, current(known, object), zones(because, where), because.text(), because))));
        });
        return new ExpectedFlaws(entries);
    }

    private static String current(Flaw.Kind kind, String object) {
        return kind.equals(Flaw.Kind.UNSTEADY) ? RenamedChecks.current(object) : object;
    }

    private static Flaw.Kind kind(Yaml place, String name) {
        try {
            return new Flaw.Kind(name);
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

    /** Throws a {@link Problem} for the first that is of none of these kinds: a mistyped one would never be found. */
    public void requireKinds(Set<Flaw.Kind> kinds) {
        for (var knownFlaw : entries) {
            if (!kinds.contains(knownFlaw.kind())) {
                throw knownFlaw
                        .place()
                        .problem(
                                "unknown kind of finding '" + knownFlaw.kind() + "'",
                                Nearest.remedy(
                                        knownFlaw.kind().id(),
                                        kinds.stream().map(Flaw.Kind::id).toList()));
            }
        }
    }

    /** Those of a testbed. */
    public ExpectedFlaws on(Topology topology) {
        var zones = topology.zones().size() + (topology.zones().size() == 1 ? " zone" : " zones");
        return new ExpectedFlaws(entries.stream()
                .filter(knownFlaw ->
                        knownFlaw.zones().equals(ANY) || knownFlaw.zones().equals(zones))
                .toList());
    }

    /** Those of some kinds. */
    public ExpectedFlaws ofKinds(Set<Flaw.Kind> kinds) {
        return new ExpectedFlaws(entries.stream()
                .filter(knownFlaw -> kinds.contains(knownFlaw.kind()))
                .toList());
    }

    /** Those that are among some flaws. */
    public ExpectedFlaws among(List<Flaw> found) {
        return new ExpectedFlaws(entries.stream()
                .filter(knownFlaw -> found.stream().anyMatch(flaw -> flaw.sameAs(knownFlaw.kind(), knownFlaw.object())))
                .toList());
    }

    /** Why it is so; empty when it is not known to be. */
    public Optional<String> because(Flaw.Kind kind, String object) {
        return entries.stream()
                .filter(knownFlaw ->
                        knownFlaw.kind().equals(kind) && knownFlaw.object().equals(object))
                .map(KnownFlaw::because)
                .findFirst();
    }

    /** True when that is known to be so. */
    public boolean has(Flaw.Kind kind, String object) {
        return because(kind, object).isPresent();
    }

    /** True when that very flaw is known. */
    public boolean has(Flaw flaw) {
        return has(flaw.kind(), flaw.object());
    }

    /** Those that none of the flaws is, and one of them should be. */
    public List<KnownFlaw> missingFrom(List<Flaw> found) {
        var missing = new TreeMap<String, KnownFlaw>();
        for (var knownFlaw : entries) {
            if (!knownFlaw.because().startsWith(SOMETIMES)
                    && found.stream().noneMatch(flaw -> flaw.sameAs(knownFlaw.kind(), knownFlaw.object()))) {
                missing.put(knownFlaw.kind() + " " + knownFlaw.object(), knownFlaw);
            }
        }
        return List.copyOf(missing.values());
    }
}
