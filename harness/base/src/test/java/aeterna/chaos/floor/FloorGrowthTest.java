package aeterna.chaos.floor;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.manifest.ManifestModel;
import aeterna.chaos.yaml.Yaml;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Floors and suggestions of many workloads. Work is measured as allocated memory, which does not depend on the machine's load. */
class FloorGrowthTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String APPLICATION = """
        {apiVersion: apps/v1, kind: Deployment, metadata: {name: NAME}, spec: {replicas: 1, template: {
          metadata: {labels: {part-of: shop, app: NAME}}, spec: {containers: [{name: main, readinessProbe: {periodSeconds: 20}}]}}}}
        ---
        {apiVersion: v1, kind: Service, metadata: {name: NAME}, spec: {selector: {part-of: shop, app: NAME}}}
        ---
        {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, spec: {scaleTargetRef: {name: NAME}, minReplicas: 2}}
        """;

    private static long work(int applications, Function<Configuration, List<?>> view) {
        var objects = Yaml.parseAll(
                "test",
                IntStream.range(0, applications)
                        .mapToObj(number -> APPLICATION.replace("NAME", "app-" + number))
                        .collect(Collectors.joining("---\n")));
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        var start = threads.getCurrentThreadAllocatedBytes();
        var rows = view.apply(new Configuration(new ManifestModel(objects), Manifest.TUNED));
        var allocated = threads.getCurrentThreadAllocatedBytes() - start;
        assertThat(rows).hasSizeGreaterThanOrEqualTo(applications);
        return allocated;
    }

    private static void assertLinear(Function<Configuration, List<?>> view) {
        work(1, view);
        var few = work(20, view);
        assertThat(work(200, view)).isLessThan(15 * few);
    }

    @Test
    void floorsGrowLinearly() {
        assertLinear(Configuration::formulas);
    }

    @Test
    void suggestionsGrowLinearly() {
        assertLinear(configuration -> Suggestion.of(configuration, LIMIT));
    }

    @Test
    void workloadsWithOneNameInTwoNamespacesKeepTheirOwnSettings() {
        var slow = APPLICATION.replace("NAME", "app");
        var fast = slow.replace("periodSeconds: 20", "periodSeconds: 2")
                .replace("{name: app}, spec", "{name: app, namespace: b}, spec");
        Function<String, List<Suggestion>> suggestions = text ->
                Suggestion.of(new Configuration(new ManifestModel(Yaml.parseAll("test", text)), Manifest.TUNED), LIMIT);

        assertThat(suggestions.apply(fast + "---\n" + slow))
                .hasSize(
                        suggestions.apply(fast).size() + suggestions.apply(slow).size())
                .hasSizeGreaterThan(2 * suggestions.apply(fast).size());
    }
}
