package aeterna.chaos.audit;

/** An allowance that gives no reason. */
public record AllowedWithoutReason() implements Rule {
    private static final About ABOUT = new About(
            "allowed-without-reason",
            Severity.WARNING,
            "Reviewers cannot tell why the finding is acceptable, so the allowance has no effect.",
            "Add the reason after the rule id: # chaos:allow RULE reason.",
            "docs/audit.md");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(Manifests manifests, Findings findings) {
        manifests.allowances().stream()
                .filter(allowance -> allowance.reason().isEmpty())
                .forEach(allowance -> findings.at(
                        allowance.place(),
                        manifests
                                .around(allowance.place())
                                .map(Manifests::id)
                                .orElse(allowance.place().file()),
                        "the allowance for " + allowance.rule() + " gives no reason"));
    }
}
