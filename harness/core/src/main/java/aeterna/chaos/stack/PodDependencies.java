package aeterna.chaos.stack;

import aeterna.chaos.cluster.state.PodStartup;
import aeterna.chaos.cluster.state.PodStartup.ContainerStartup;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.Selector;
import aeterna.chaos.stack.Obstacle.Nature;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Infers which pod waits for which, from the Services that their specs and logs name.
 *
 * @param services the Services of a namespace
 */
record PodDependencies(Function<String, List<Yaml>> services) {
    private static final Pattern UNAVAILABLE = Pattern.compile(
            "(?i)connect|refused|reach|resolv|no such host|lookup|\\bdial|timed? ?out|wait|not (yet )?(ready|up|available)"
                    + "|unavailable|starting up|quorum|peer|member|leader|primary|master|database|\\bdb\\b");

    /** Whether a crash may only mean that another pod does not serve yet. A crash without a log may. */
    boolean mayAwait(Obstacle crashed, PodStartup other) {
        return mayAwaitAny(crashed) || names(crashed, other);
    }

    /** The same for a pod that need not exist yet. */
    static boolean mayAwaitAny(Obstacle crashed) {
        return crashed.nature() == Nature.CRASH
                && (crashed.log().isEmpty()
                        || UNAVAILABLE.matcher(crashed.log()).find());
    }

    /** Whether a running pod waits for one that does not start, and not the other way round. */
    boolean awaits(PodStartup running, Obstacle stuck) {
        var active =
                running.containers().stream().filter(ContainerStartup::running).toList();
        var inInit = active.stream().anyMatch(ContainerStartup::init);
        return names(addresses(active.stream()), stuck.pod())
                && !(inInit ? names(stuck, running) : mayAwait(stuck, running));
    }

    private boolean names(Obstacle stuck, PodStartup other) {
        return stuck.nature() == Nature.CRASH
                && names(addresses(stuck.pod().containers().stream()) + "\n" + stuck.log(), other);
    }

    private static String addresses(Stream<ContainerStartup> containers) {
        return containers.map(ContainerStartup::addresses).collect(Collectors.joining("\n"));
    }

    private boolean names(String text, PodStartup pod) {
        return services.apply(pod.status().namespace()).stream()
                .filter(service -> Selector.in(service)
                        .filter(selector -> selector.matches(pod.status().labels()))
                        .isPresent())
                .anyMatch(service -> hasName(text, KubeObjects.name(service)));
    }

    /** Whether a text has a Kubernetes name as a whole word. */
    static boolean hasName(String text, String name) {
        return !name.isEmpty()
                && Pattern.compile("(?<![\\w-])" + Pattern.quote(name) + "(?![\\w-])")
                        .matcher(text)
                        .find();
    }
}
