package aeterna.chaos.audit;

import aeterna.chaos.manifest.OperatorKind;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * One check of manifests. A rule is a constant with a line in a list of rules, and the files {@code bad.yaml} and {@code good.yaml} in
 * {@code harness/audit/src/test/resources/audit/<id>/}. The first has {@code # <- here} on each line that the rule must report. If another
 * rule reports the same cause, add the pair to {@code Causes}. {@code GeneratedDocsTest} generates the manual's table of rules.
 *
 * <p>Any value can be missing or have the wrong type, so rules read with {@link Yaml#at}. An error must be certain:
 * see {@link Findings#unless}. The time must grow linearly: look objects up through {@link Manifests}, and do not scan them in a loop.
 */
public record Rule(About about, ManifestCheck check) {
    /** Reports every finding of a rule. It keeps no state. */
    @FunctionalInterface
    public interface ManifestCheck {
        void check(Manifests manifests, Findings findings);
    }

    /**
     * Reports the findings of a rule for one subject.
     *
     * @param <T> what the rule examines, such as a workload or a database cluster
     */
    @FunctionalInterface
    public interface SubjectCheck<T> {
        void check(T subject, Manifests manifests, Findings findings);
    }

    /** A rule that no scenario demonstrates. {@link About} describes the arguments. */
    public Rule(String id, Severity severity, String harm, String fix, String source, ManifestCheck check) {
        this(new About(id, severity, harm, fix, source, Optional.empty()), check);
    }

    /** A rule whose effect a scenario demonstrates. */
    public Rule(
            String id,
            Severity severity,
            String harm,
            String fix,
            String source,
            String scenario,
            ManifestCheck check) {
        this(new About(id, severity, harm, fix, source, Optional.of(scenario)), check);
    }

    /** Applies a check to each of the subjects in the manifests. */
    public static <T> ManifestCheck forEach(Function<Manifests, List<T>> subjects, SubjectCheck<T> check) {
        return (manifests, findings) -> subjects.apply(manifests).forEach(one -> check.check(one, manifests, findings));
    }

    /** Applies a check to each object of one of Kubernetes' own kinds. */
    public static ManifestCheck forKind(String kind, SubjectCheck<Yaml> check) {
        return forEach(manifests -> manifests.ofKind(kind), check);
    }

    /** Applies a check to each custom resource of a kind. */
    public static ManifestCheck forKind(OperatorKind kind, SubjectCheck<Yaml> check) {
        return forKind(Manifests.type(kind), check);
    }
}
