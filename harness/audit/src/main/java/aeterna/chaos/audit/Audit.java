package aeterna.chaos.audit;

import java.util.List;
import java.util.stream.Stream;

/**
 * Runs rules on manifests.
 *
 * @param rules in any order
 */
public record Audit(List<Rule> rules) {
    public Audit {
        rules = List.copyOf(rules);
    }

    /** All findings, most severe first. */
    public List<PlacedIssue> of(Manifests manifests) {
        return rules.stream().flatMap(rule -> found(rule, manifests)).sorted().toList();
    }

    private static Stream<PlacedIssue> found(Rule rule, Manifests manifests) {
        var findings = new Findings(rule.about(), manifests);
        rule.check().check(manifests, findings);
        return findings.all().stream();
    }
}
