package aeterna.chaos.audit;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.audit.rules.AuditRules;
import aeterna.chaos.yaml.Yaml;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The work of every rule grows linearly with the input. The measure is allocated memory, which does not depend on the machine's load:
 * every look at a YAML value allocates.
 */
@Tag("large")
class LinearGrowthTest {
    private static final int FEW = 20;
    private static final int FACTOR = 10;

    /** Each copy of the rule's own example is in its own namespace, so that names and labels repeat. */
    @ParameterizedTest
    @MethodSource("aeterna.chaos.audit.RuleContractTest#rules")
    void tenTimesTheObjectsCostLessThanTwentyTimesTheWork(String id) {
        var rule = AuditRules.all().stream()
                .filter(one -> one.about().id().equals(id))
                .findFirst()
                .orElseThrow();
        var text = AuditCases.file(id + "/bad");
        var objects = AuditCases.objects(
                text.contains("```") || !text.contains("apiVersion:") ? AuditCases.file("cases/room-for-none") : text);
        work(rule, objects, 1);
        var few = work(rule, objects, FEW);
        assertThat(work(rule, objects, FEW * FACTOR)).isLessThan(2 * FACTOR * few);
    }

    private static long work(Rule rule, List<Yaml> objects, int copies) {
        var all = IntStream.range(0, copies)
                .mapToObj(copy -> Yaml.parse("copy", "metadata: {namespace: n" + copy + "}"))
                .flatMap(patch -> objects.stream().map(object -> object.patched(patch)))
                .toList();
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        var start = threads.getCurrentThreadAllocatedBytes();
        var manifests = Manifests.of(all, AuditCases.THREE_ZONES);
        var indexing = threads.getCurrentThreadAllocatedBytes() - start;
        if (rule.about().id().equals("dropped")) {
            // Reading the schema is a constant that would hide growth.
            manifests.fields();
        }
        start = threads.getCurrentThreadAllocatedBytes();
        new Audit(List.of(rule)).of(manifests);
        // Indexing has a tenth of the weight, so that it does not hide the rule.
        return indexing / FACTOR + threads.getCurrentThreadAllocatedBytes() - start;
    }
}
