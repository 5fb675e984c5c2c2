package aeterna.chaos.audit;

import aeterna.chaos.format.Nearest;
import aeterna.chaos.yaml.Yaml;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The allowances that give a reason, indexed by what they cover. Records which of them matched a finding. */
final class Allowances {
    private record AllowedLine(String rule, String file, int line) {
        static AllowedLine of(Allowance allowance) {
            return new AllowedLine(allowance.rule(), allowance.place().file(), allowance.covers());
        }
    }

    private final List<Allowance> justified;
    private final Map<AllowedLine, String> reasons;
    private final Set<AllowedLine> used = new HashSet<>();

    Allowances(List<Allowance> all) {
        justified = all.stream().filter(one -> !one.reason().isEmpty()).toList();
        reasons = justified.stream()
                .collect(Collectors.toMap(AllowedLine::of, Allowance::reason, (first, later) -> first));
    }

    /** The reason given on the finding's line, or else for its whole object. */
    Optional<String> reason(PlacedIssue found, Optional<Yaml> object) {
        var matching = Stream.concat(Stream.of(found.place()), object.stream())
                .map(place -> new AllowedLine(found.about().id(), place.file(), place.line()))
                .filter(reasons::containsKey)
                .toList();
        used.addAll(matching);
        return matching.stream().findFirst().map(reasons::get);
    }

    /** A message for each allowance that has matched no finding. */
    List<String> unused(List<String> rules) {
        return justified.stream()
                .filter(allowance -> !used.contains(AllowedLine.of(allowance)))
                .map(allowance -> allowance.place().place() + ": "
                        + (rules.contains(allowance.rule())
                                ? "unused allowance: " + allowance.rule() + " reports nothing here"
                                : "allowance for unknown rule '" + allowance.rule() + "'. "
                                        + Nearest.remedy(allowance.rule(), rules)))
                .toList();
    }
}
