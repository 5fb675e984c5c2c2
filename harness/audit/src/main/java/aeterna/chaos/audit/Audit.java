package aeterna.chaos.audit;

import aeterna.chaos.format.SecretMask;
import aeterna.chaos.manifest.ManifestValues;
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

    /** All findings, most severe first. None quotes a credential of the manifests. */
    public List<PlacedIssue> of(Manifests manifests) {
        var found = rules.stream().flatMap(rule -> found(rule, manifests)).toList();
        var mask = ManifestValues.addTo(new SecretMask(), found.isEmpty() ? List.of() : manifests.objects());
        return found.stream().map(one -> one.masked(mask)).sorted().toList();
    }

    private static Stream<PlacedIssue> found(Rule rule, Manifests manifests) {
        var findings = new Findings(rule.about(), manifests);
        rule.check().check(manifests, findings);
        return findings.all().stream();
    }
}
