package aeterna.chaos.audit;

/**
 * One check of manifests. A rule is a stateless class with a line in its package's list, a row in {@code docs/audit-rules.md}, and the
 * files {@code bad.yaml} and {@code good.yaml} in {@code src/test/resources/audit/<id>/}.
 *
 * <p>Any value can be missing or have the wrong type, so rules read with {@link aeterna.chaos.yaml.Yaml#at}. An error must be certain:
 * see {@link Findings#unless}. The time must grow linearly: look objects up through {@link Manifests}, and do not scan them in a loop.
 */
public interface Rule {
    /** What the rule finds, and why it matters. */
    About about();

    /** Reports every finding. */
    void look(Manifests manifests, Findings findings);
}
