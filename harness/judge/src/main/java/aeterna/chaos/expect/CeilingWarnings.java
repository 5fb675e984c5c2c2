package aeterna.chaos.expect;

import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Verdict;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Warns about expectations that accept a time of any length, because they would hide a regression. One instance serves one run. */
public final class CeilingWarnings {
    private final Expectations expectations;
    private final List<String> exemptProfiles;
    private final Set<Expectations.EntrySource> warned = new HashSet<>();

    /** Entries for the exempt profiles cause no warning. */
    public CeilingWarnings(Expectations expectations, List<String> exemptProfiles) {
        this.expectations = expectations;
        this.exemptProfiles = List.copyOf(exemptProfiles);
    }

    /**
     * The warning for an experiment with those promises, at most once per entry.
     *
     * @param expectation as {@link Expectations#of(String, String, String...)} returned it
     */
    public Optional<String> of(Expectation expectation, List<Promise> promises) {
        var unbounded = promises.stream()
                .filter(promise -> unbounded(expectation, promise))
                .toList();
        var source = expectations.source(expectation).filter(found -> !exemptProfiles.contains(found.profile()));
        if (unbounded.isEmpty() || source.isEmpty() || !warned.add(source.get())) {
            return Optional.empty();
        }
        var first = unbounded.get(0);
        var healed = ends(expectation, first, Expectation.WorstEnding.UNTIL_HEALED);
        var never = unbounded.stream().anyMatch(promise -> ends(expectation, promise, Expectation.WorstEnding.NEVER));
        return Optional.of(source.get().place() + ": the expectation of "
                + source.get().name() + " accepts any duration of "
                + unbounded.stream().map(Promise::id).distinct().collect(Collectors.joining(", "))
                + ", so it can hide a regression.\n  " + (never ? "Remove 'or never', and give" : "Give")
                + " each time a ceiling, as in '" + expectation.word() + " (" + first.id()
                + (healed ? " until healed" : "") + " under "
                + Math.max(1, first.limit().orElseThrow().multipliedBy(3).toSeconds()) + "s): reason'.");
    }

    private static boolean unbounded(Expectation expectation, Promise promise) {
        return expectation.metBy(Verdict.BROKEN)
                && promise.limit().isPresent()
                && (expectation.mayBreak().isEmpty()
                        || names(expectation, promise).findAny().isPresent())
                && (expectation.ceiling(promise).isEmpty()
                        || ends(expectation, promise, Expectation.WorstEnding.NEVER));
    }

    private static boolean ends(Expectation expectation, Promise promise, Expectation.WorstEnding ending) {
        return names(expectation, promise)
                .anyMatch(name -> expectation.endings().get(name) == ending);
    }

    private static Stream<String> names(Expectation expectation, Promise promise) {
        return expectation.mayBreak().stream()
                .filter(name -> Expectation.names(name, promise.id(), promise.toString()));
    }
}
