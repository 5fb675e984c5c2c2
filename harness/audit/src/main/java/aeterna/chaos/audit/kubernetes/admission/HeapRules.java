package aeterna.chaos.audit.kubernetes.admission;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.pods.ByteSize;
import aeterna.chaos.audit.kubernetes.pods.ContainerConfig;
import aeterna.chaos.audit.kubernetes.pods.WorkloadCheck;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.yaml.Yaml;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rule for the heap size of a language runtime. */
public final class HeapRules {
    private HeapRules() {}

    /** A Java or Node.js heap that is at least as large as its container's memory limit. */
    public static final Rule HEAP_EXCEEDS_LIMIT = new Rule(
            "heap-exceeds-limit",
            Severity.WARNING,
            "The container is OOM-killed when the heap grows, for example when it takes over the load of a failed replica.",
            "Lower the heap to about three quarters of the memory limit, or raise the limit.",
            "https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#requests-and-limits",
            WorkloadCheck.includingDaemonSets(HeapRules::heapExceedsLimit));

    private static final Pattern JAVA = Pattern.compile("(?<![\\w-])-(?:Xmx|XX:MaxHeapSize=)(\\d+[kKmMgGtT]?)\\b");
    private static final Pattern NODE = Pattern.compile("--max[-_]old[-_]space[-_]size=(\\d+)\\b");

    private record Heap(Yaml place, ByteSize size) {}

    private static void heapExceedsLimit(PodController pods, Manifests manifests, Findings findings) {
        PodTemplates.allContainers(pods.pod())
                .forEach(container -> container
                        .textAt("resources", "limits", "memory")
                        .or(() -> pods.pod().textAt("resources", "limits", "memory"))
                        .flatMap(ByteSize::ofQuantity)
                        .ifPresent(limit -> heap(new ContainerConfig(container, pods))
                                .filter(heap -> heap.size().fills(limit))
                                .ifPresent(heap -> findings.at(
                                        heap.place(),
                                        pods.id(),
                                        "container " + Backends.name(container) + " has a heap of " + heap.size()
                                                + " and a memory limit of " + limit))));
    }

    /** Follows the runtimes' precedence. A start script decides which of its own variables wins, so the smallest of those counts. */
    private static Optional<Heap> heap(ContainerConfig config) {
        var variables = new LinkedHashMap<>(config.variables());
        var overriding = Stream.ofNullable(variables.remove("_JAVA_OPTIONS"));
        var defaults = Stream.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")
                .flatMap(name -> Stream.ofNullable(variables.remove(name)))
                .toList();
        return last(overriding)
                .or(() -> last(config.commandLine()))
                .or(() -> variables.values().stream()
                        .flatMap(value -> last(Stream.of(value)).stream())
                        .min(Comparator.comparingDouble(heap -> heap.size().bytes())))
                .or(() -> last(defaults.stream()));
    }

    private static Optional<Heap> last(Stream<Yaml> values) {
        return values.flatMap(value -> Stream.concat(sizes(value, JAVA, 1), sizes(value, NODE, ByteSize.MEBIBYTE)))
                .reduce((earlier, later) -> later);
    }

    private static Stream<Heap> sizes(Yaml value, Pattern option, int unit) {
        return option.matcher(value.text())
                .results()
                .flatMap(found -> ByteSize.ofSetting(found.group(1), unit).stream())
                .map(size -> new Heap(value, size));
    }
}
