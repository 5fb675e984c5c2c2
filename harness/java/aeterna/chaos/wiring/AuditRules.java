package aeterna.chaos.wiring;

import aeterna.chaos.audit.AllowedWithoutReason;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.kubernetes.KubernetesRules;
import aeterna.chaos.audit.stores.StoreRules;
import aeterna.chaos.model.Flaw;
import aeterna.chaos.stack.Profile;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

/** The rules of the audit, from all their packages. */
public final class AuditRules {
    private AuditRules() {}

    /** Rejects a profile that expects findings of an unknown rule. */
    static void check(Profile profile) {
        var kinds = new HashSet<>(Flaw.Kind.ofStacks());
        all().forEach(rule -> kinds.add(rule.about().kind()));
        profile.expected().requireKinds(kinds);
    }

    /** All rules. */
    public static List<Rule> all() {
        return Stream.of(KubernetesRules.all(), StoreRules.all(), List.<Rule>of(new AllowedWithoutReason()))
                .flatMap(List::stream)
                .toList();
    }
}
