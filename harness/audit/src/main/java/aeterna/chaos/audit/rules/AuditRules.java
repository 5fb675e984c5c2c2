package aeterna.chaos.audit.rules;

import aeterna.chaos.audit.AllowanceRules;
import aeterna.chaos.audit.ProductCharts;
import aeterna.chaos.audit.Rule;
import java.util.List;
import java.util.stream.Stream;

/** The rules of the audit, from all their packages. */
public final class AuditRules {
    private AuditRules() {}

    /** All rules. */
    public static List<Rule> all() {
        var ofProducts = ProductCharts.load()
                .flatMap(product -> product.rules().stream())
                .toList();
        return Stream.of(
                        KubernetesRules.all(),
                        StoreRules.all(),
                        ofProducts,
                        List.of(AllowanceRules.ALLOWED_WITHOUT_REASON))
                .flatMap(List::stream)
                .toList();
    }
}
