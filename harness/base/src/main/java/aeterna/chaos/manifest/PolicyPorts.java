package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Evaluates which ports NetworkPolicies allow. */
public final class PolicyPorts {
    /** The policies of network plugins, which may allow traffic that NetworkPolicies deny. */
    private static final Pattern OF_A_PLUGIN = Pattern.compile("cilium\\.io|(crd\\.)?projectcalico\\.org");

    private PolicyPorts() {}

    /** The policies that isolate the pods for {@code Ingress} or {@code Egress}. */
    public static List<Yaml> closing(ManifestModel manifests, PodController pods, String direction) {
        // NetworkPolicies do not apply to hostNetwork pods.
        if (pods.pod().isTrue("hostNetwork")
                || manifests.groups().stream()
                        .anyMatch(group -> OF_A_PLUGIN.matcher(group).matches())) {
            return List.of();
        }
        return manifests.selecting("NetworkPolicy", pods).stream()
                .filter(policy -> closes(policy, direction))
                .toList();
    }

    public static boolean closes(Yaml policy, String direction) {
        var types = policy.textListAt("spec", "policyTypes");
        return types.isEmpty()
                ? direction.equals("Ingress") || policy.has("spec", "egress")
                : types.contains(direction);
    }

    /** Whether a rule opens a port, which may have a name as well as a number; a rule without ports opens all. */
    public static boolean opens(Yaml rule, String protocol, Set<String> port) {
        var ports = rule.listAt("ports");
        return ports.isEmpty()
                || ports.stream()
                        .filter(open -> open.textAt("protocol").orElse("TCP").equals(protocol))
                        .anyMatch(
                                open -> open.textAt("port").map(port::contains).orElse(true)
                                        || port.stream().anyMatch(one -> isInRange(one, open)));
    }

    private static boolean isInRange(String port, Yaml range) {
        return port.matches("\\d{1,5}")
                && range.numberAt("port").orElse(Integer.MAX_VALUE) <= Integer.parseInt(port)
                && range.numberAt("endPort").orElse(-1) >= Integer.parseInt(port);
    }
}
