package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.Rule;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.Words;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of a rule.
 *
 * @param about the workloads whose events show the cause
 * @param setting the value at the cause's place
 */
record FoundCause(Explanation.Cause cause, Optional<Explanation.Fix> fix, List<PodSet> about, Optional<Yaml> setting) {

    /** A cause that has no place in the manifests. */
    static FoundCause of(String id, PodSet workload, String text) {
        return of(id, workload, Optional.empty(), text);
    }

    static FoundCause of(String id, PodSet workload, Optional<Yaml> place, String text) {
        return of(id, List.of(workload), place, text);
    }

    static FoundCause of(String id, List<PodSet> about, Optional<Yaml> place, String text) {
        return new FoundCause(new Explanation.Cause(id, text, place.map(Yaml::place)), Optional.empty(), about, place);
    }

    FoundCause fixedBy(Explanation.Fix change) {
        return fixedBy(Optional.of(change));
    }

    FoundCause fixedBy(Optional<Explanation.Fix> change) {
        return new FoundCause(cause, change, about, setting);
    }

    /** A fix without a patch. A rule has a patch only if a recorded run shows that it works. */
    FoundCause advising(String text) {
        return fixedBy(new Explanation.Fix(text, List.of()));
    }

    /** What the audit advises for the same settings. */
    FoundCause advising(Rule... rules) {
        return advising(Stream.of(rules).map(rule -> rule.about().fix()).collect(Collectors.joining(" ")));
    }

    /** The audit's advice, unless there is a fix already. */
    FoundCause orAdvising(Rule rule) {
        return fix.isPresent() ? this : advising(rule);
    }

    /** With a sentence before the cause's text. */
    FoundCause after(String sentence) {
        return new FoundCause(
                new Explanation.Cause(cause.id(), sentence + " " + cause.text(), cause.place()), fix, about, setting);
    }

    /** With sentences after the cause's text. */
    FoundCause before(String sentences) {
        return new FoundCause(
                new Explanation.Cause(cause.id(), cause.text() + " " + sentences, cause.place()), fix, about, setting);
    }

    /** The first of these rules that has a result. */
    @SafeVarargs
    static Optional<FoundCause> first(Supplier<Optional<FoundCause>>... rules) {
        for (var rule : rules) {
            var found = rule.get();
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** Kubernetes' message as the end of a sentence. */
    static String quoted(String message) {
        var line = message.strip().replaceAll("\\s+", " ").replaceFirst("[.:]$", "");
        return Words.shortened(line, 300) + ".";
    }
}
