package aeterna.chaos.audit;

import aeterna.chaos.manifest.KubeObjects;

/** The rules for the comments and annotations that allow findings. */
public final class AllowanceRules {
    private AllowanceRules() {}

    /** An allowance that gives no reason. */
    public static final Rule ALLOWED_WITHOUT_REASON = new Rule(
            "allowed-without-reason",
            Severity.WARNING,
            "Reviewers cannot tell why the finding is acceptable, so the allowance has no effect.",
            "Add the reason after the rule id: # chaos:allow RULE reason.",
            "docs/guides/audit.md",
            AllowanceRules::allowedWithoutReason);

    private static void allowedWithoutReason(Manifests manifests, Findings findings) {
        manifests.allowances().stream()
                .filter(allowance -> allowance.reason().isEmpty())
                .forEach(allowance -> findings.at(
                        allowance.place(),
                        manifests
                                .enclosingObject(allowance.place())
                                .map(KubeObjects::id)
                                .orElse(allowance.place().file()),
                        "the allowance for " + allowance.rule() + " gives no reason"));
    }
}
