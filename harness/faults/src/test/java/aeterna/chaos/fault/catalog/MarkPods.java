package aeterna.chaos.fault.catalog;

import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.fault.spec.FaultForm;
import aeterna.chaos.model.BlastRadius;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A custom fault that creates a ConfigMap for each target. Its parameter plants a defect. */
public class MarkPods implements CustomFault {
    private static final Key<String> DEFECT =
            Key.optional("defect", ValueType.text(), "The planted defect.").withDefault("none");

    private boolean injected;

    @Override
    public String name() {
        return "mark-pods";
    }

    @Override
    public List<String> aliases() {
        return List.of("tag-pods");
    }

    @Override
    public String description() {
        return "Marks pods.";
    }

    @Override
    public String witness() {
        return "the ConfigMap exists";
    }

    @Override
    public FaultForm targets() {
        return FaultForm.PODS;
    }

    @Override
    public List<Key<?>> parameters() {
        return List.of(DEFECT);
    }

    @Override
    public Optional<Effect> effect() {
        return Optional.of(Effect.IMPAIRS);
    }

    @Override
    public Map<String, String> prepare(ClusterAccess cluster, List<BlastRadius> targets, Arguments parameters) {
        var plan = Map.of("pods", String.join(" ", targets.get(0).pods()), "defect", parameters.get(DEFECT));
        if (plan.containsValue("early")) {
            inject(cluster, plan);
        }
        return plan;
    }

    @Override
    public void inject(ClusterAccess cluster, Map<String, String> plan) {
        injected = true;
        var count = switch (plan.get("defect")) {
            case "no-op", "credulous" -> 0;
            case "partial", "unlinked" -> 1;
            default -> Integer.MAX_VALUE;
        };
        pods(plan).limit(count).map(MarkPods::manifest).forEach(cluster::apply);
        if (plan.containsValue("unlinked")) {
            throw new NoClassDefFoundError("a library");
        }
    }

    @Override
    public Set<String> affected(ClusterAccess cluster, Map<String, String> plan) {
        return pods(plan)
                .filter(pod -> plan.containsValue("always")
                        || (plan.containsValue("credulous") && injected)
                        || cluster.get("v1", "ConfigMap", "marks", pod).isPresent())
                .collect(Collectors.toSet());
    }

    @Override
    public void rollBack(ClusterAccess cluster, Map<String, String> plan) {
        if (injected || !plan.containsValue("stateful")) {
            pods(plan).map(MarkPods::manifest).forEach(cluster::delete);
        }
    }

    private static Stream<String> pods(Map<String, String> plan) {
        return Stream.of(plan.get("pods").split(" "));
    }

    private static String manifest(String pod) {
        return "{apiVersion: v1, kind: ConfigMap, metadata: {namespace: marks, name: " + pod + "}}";
    }
}
