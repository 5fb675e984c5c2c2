package aeterna.chaos.stackfile;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.StoreInstances;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The value of {@code instances} in a client: the pods that the read checks read from.
 *
 * @param labels empty for the pods of the workloads behind the client's Service
 * @param port empty for the Service's target port
 * @param whileStarting whether a new or restarted pod is read before it is Ready
 */
public record InstancesSpec(Optional<Map<String, String>> labels, Optional<Integer> port, boolean whileStarting) {
    static final String KEY = "instances";

    static final InstancesSpec DEFAULT = new InstancesSpec(Optional.empty(), Optional.empty(), false);

    private static final ValueType<Map<String, String>> LABELS =
            ValueType.custom("string", "{'type': 'string'}", value -> LeaderSpec.labels(LeaderSpec.selector(value)));
    private static final Key<Map<String, String>> LABEL = Key.optional(
            "label", LABELS, "The labels of the pods, as `key=value`. Separate several labels with commas.");
    private static final Key<Integer> PORT = Key.optional(
            "port", ValueType.integer(1, 65_535), "The pods' port, if it is not the Service's target port.");
    private static final Key<Boolean> WHILE_STARTING = Key.optional(
                    "whileStarting",
                    ValueType.flag(),
                    "Also read a new or restarted pod before it is Ready, as clients that bypass the Service"
                            + " do. A pod that only stops being Ready is always read.")
            .withDefault("false");

    static final Key<InstancesSpec> INSTANCES = Key.optional(
            KEY,
            LABELS.map(labels -> new InstancesSpec(Optional.of(labels), Optional.empty(), false))
                    .orMapping(ValueType.mapping(LABEL, PORT, WHILE_STARTING)
                            .map(keys ->
                                    new InstancesSpec(keys.find(LABEL), keys.find(PORT), keys.get(WHILE_STARTING)))),
            "The pods that must have the writes, and on which the promises about reads are checked. A string is their `label`.");

    static InstancesSpec read(Yaml value) {
        return INSTANCES.type().read(value);
    }

    /** Looks the workloads and the port up now, while the stack is steady. */
    public StoreInstances resolve(Testbed testbed, String stackNamespace, ServiceRef reference) {
        var cluster = testbed.cluster();
        var namespace = reference.namespace().orElse(stackNamespace);
        var service = reference.service(cluster, stackNamespace);
        var selector = labels.orElseGet(() -> service.textsAt("spec", "selector"));
        var pods = selector.isEmpty() ? List.<PodStatus>of() : cluster.pods(namespace, selector);
        if (pods.isEmpty()) {
            throw reference
                    .place()
                    .problem(
                            labels.isPresent()
                                    ? "no pod has the labels under the client's 'instances'"
                                    : "the Service '" + reference.name() + "' selects no pod",
                            "Set 'instances' to the labels of the store's pods, such as app=db.");
        }
        var workloads = pods.stream()
                .map(PodStatus::controller)
                .filter(name -> labels.isEmpty() && !name.isEmpty())
                .collect(Collectors.toSet());
        return new StoreInstances(
                        testbed,
                        namespace,
                        StoreInstances.labelled(selector).or(pod -> workloads.contains(pod.controller())),
                        port.orElseGet(() -> targetPort(cluster, reference, reference.port(service), pods)))
                .whileStarting(whileStarting);
    }

    private static int targetPort(Cluster cluster, ServiceRef reference, Yaml port, List<PodStatus> pods) {
        var target = Backends.target(port);
        if (target.matches("\\d{1,5}")) {
            return Integer.parseInt(target);
        }
        return pods.stream()
                .flatMap(pod -> cluster.manifest("v1", "Pod", pod.namespace(), pod.name()).stream())
                .flatMap(pod -> Backends.portAliases(target, pod.listAt("spec", "containers")).stream())
                .filter(alias -> alias.matches("\\d{1,5}"))
                .map(Integer::valueOf)
                .findFirst()
                .orElseThrow(() -> reference
                        .place()
                        .problem(
                                "no instance has a port named '" + target + "'",
                                "Set 'port' under the client's 'instances'."));
    }
}
