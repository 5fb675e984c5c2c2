package aeterna.chaos.audit.kubernetes.network;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.pods.WorkloadCheck;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.manifest.PolicyPorts;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules for NetworkPolicies. */
public final class NetworkPolicyRules {
    private NetworkPolicyRules() {}

    /** A NetworkPolicy that allows a port which the selected pods neither declare nor serve. */
    public static final Rule CLOSED_PORT = new Rule(
            "closed-port",
            Severity.ERROR,
            "If the policy was meant for the pods' real port, that port stays blocked.",
            "Allow the pods' containerPort, not the port of their Service. Remove ports that are not used.",
            "https://kubernetes.io/docs/concepts/services-networking/network-policies/",
            "NetworkPolicyHoldsScenario",
            Rule.forKind("NetworkPolicy", NetworkPolicyRules::closedPort));

    private static void closedPort(Yaml policy, Manifests manifests, Findings findings) {
        var selected = manifests.selected(policy);
        var used = selected.stream()
                .flatMap(pods -> usedPorts(pods, manifests))
                .collect(Collectors.toCollection(TreeSet::new));
        var unused = policy.listAt("spec", "ingress").stream()
                .flatMap(rule -> rule.listAt("ports").stream())
                .filter(port -> !port.has("endPort"))
                .flatMap(port -> port.scalarAt("port").stream())
                .filter(port -> !used.contains(port.text()))
                .toList();
        // Pods that declare no port can listen on any.
        if (unused.isEmpty() || selected.stream().noneMatch(NetworkPolicyRules::declaresPorts)) {
            return;
        }
        var cut = selected.stream()
                .filter(pods -> Backends.services(manifests, pods).stream()
                        .anyMatch(service -> isUnreachable(service, pods, manifests)))
                .findFirst();
        // The audit knows only the main ports of an operator's pods.
        if (cut.isEmpty() && !selected.stream().allMatch(pods -> manifests.isDeclared(pods.object()))) {
            return;
        }
        var opensUsed = policy.listAt("spec", "ingress").stream()
                .anyMatch(rule -> PolicyPorts.opens(rule, "TCP", used) || PolicyPorts.opens(rule, "UDP", used));
        findings.of(cut.orElse(selected.get(0)))
                .atMost(opensUsed ? Severity.INFO : Severity.WARNING, cut.isEmpty())
                .at(
                        unused.get(0),
                        KubeObjects.displayName(policy),
                        "the policy allows port "
                                + unused.stream().map(Yaml::text).distinct().collect(Collectors.joining(", "))
                                + ", and the pods of "
                                + selected.stream().map(PodController::name).collect(Collectors.joining(", "))
                                + " use "
                                + used.stream()
                                        .filter(port -> port.matches("\\d+"))
                                        .collect(Collectors.joining(", ")));
    }

    private static boolean declaresPorts(PodController pods) {
        return pods.containers().stream()
                .flatMap(container -> container.listAt("ports").stream())
                .anyMatch(port -> Backends.aliases(port).findAny().isPresent());
    }

    private static Stream<String> usedPorts(PodController pods, Manifests manifests) {
        return Stream.concat(
                Backends.ports(pods).stream().flatMap(Backends::aliases),
                manifests.selecting("Service", pods).stream()
                        .flatMap(service -> service.listAt("spec", "ports").stream())
                        .map(Backends::target));
    }

    /** A Service whose target port no NetworkPolicy of its pods allows. */
    public static final Rule POLICY_BLOCKS_SERVICE_PORT = new Rule(
            "policy-cuts-service",
            Severity.ERROR,
            "Where NetworkPolicies are enforced, clients of this port get no response.",
            "Allow ingress to the pods' port from the clients that need it.",
            "https://kubernetes.io/docs/concepts/services-networking/network-policies/",
            "NetworkPolicyHoldsScenario",
            Rule.forKind("Service", NetworkPolicyRules::policyBlocksServicePort));

    private static void policyBlocksServicePort(Yaml service, Manifests manifests, Findings findings) {
        for (var pods : Backends.hasPods(service) ? manifests.selected(service) : List.<PodController>of()) {
            var blocked = blocked(service.listAt("spec", "ports"), pods, manifests);
            if (!blocked.isEmpty() && !pods.isJob()) {
                var policies = PolicyPorts.closing(manifests, pods, "Ingress");
                var targets = blocked.stream().map(Backends::target).toList();
                // A default-deny policy is usually complemented by policies in other files.
                var deniesAll = policies.stream()
                        .allMatch(policy -> policy.listAt("spec", "ingress").isEmpty());
                findings.of(pods)
                        .atMost(
                                Severity.WARNING,
                                deniesAll
                                        || !Backends.servesClients(service)
                                        || !isUnreachable(service, pods, manifests))
                        .atMost(
                                Severity.INFO,
                                Backends.clientPorts(service)
                                        .map(Backends::target)
                                        .noneMatch(targets::contains))
                        .at(
                                blocked.get(0),
                                KubeObjects.id(service),
                                "port " + String.join(", ", targets) + " of " + pods.name()
                                        + " is not allowed by the NetworkPolicy "
                                        + policies.stream()
                                                .map(KubeObjects::displayName)
                                                .collect(Collectors.joining(" or ")));
            }
        }
    }

    /** Whether the policies block every port that the Service offers to clients. */
    private static boolean isUnreachable(Yaml service, PodController pods, Manifests manifests) {
        var ports = Backends.clientPorts(service).toList();
        return !ports.isEmpty() && blocked(ports, pods, manifests).size() == ports.size();
    }

    private static List<Yaml> blocked(List<Yaml> ports, PodController pods, Manifests manifests) {
        var policies = PolicyPorts.closing(manifests, pods, "Ingress");
        return ports.stream()
                .filter(port -> !policies.isEmpty())
                // The number behind an undeclared port name is not known.
                .filter(port -> portAliases(port, pods).stream().anyMatch(name -> name.matches("\\d+")))
                .filter(port -> policies.stream()
                        .flatMap(policy -> policy.listAt("spec", "ingress").stream())
                        .noneMatch(rule -> PolicyPorts.opens(
                                rule, port.textAt("protocol").orElse("TCP"), portAliases(port, pods))))
                .toList();
    }

    /** The number and the name by which a policy can refer to the target of a Service port. */
    private static Set<String> portAliases(Yaml port, PodController pods) {
        return Backends.portAliases(
                Backends.target(port), PodTemplates.allContainers(pods.pod()).toList());
    }

    /** Egress NetworkPolicies that allow some traffic but not DNS. */
    public static final Rule EGRESS_WITHOUT_DNS = new Rule(
            "dns-forgotten",
            Severity.ERROR,
            "Where NetworkPolicies are enforced, every DNS lookup of these pods times out.",
            "Allow egress to the cluster DNS pods on port 53, for UDP and TCP.",
            "https://kubernetes.io/docs/concepts/services-networking/network-policies/",
            "DnsLossScenario",
            WorkloadCheck.of(NetworkPolicyRules::egressWithoutDns));

    private static final Set<String> DNS = Set.of("53", "dns", "dns-udp", "5353");

    private static void egressWithoutDns(PodController pods, Manifests manifests, Findings findings) {
        var policies = PolicyPorts.closing(manifests, pods, "Egress");
        var rules = policies.stream()
                .flatMap(policy -> policy.listAt("spec", "egress").stream())
                .toList();
        // Pods without any egress rule are isolated on purpose, and need no DNS.
        if (!rules.isEmpty()
                && rules.stream().noneMatch(rule -> PolicyPorts.opens(rule, "UDP", DNS) && mayLeadToDns(rule))) {
            findings
                    // Pods that only connect to fixed addresses need no names, and kube-system contains the DNS server.
                    .atMost(
                            Severity.WARNING,
                            KubeObjects.namespace(pods.object()).equals("kube-system")
                                    || rules.stream().allMatch(NetworkPolicyRules::allowsOnlyAddresses))
                    .at(
                            policies.get(0).atOrSelf("spec", "egress"),
                            pods.id(),
                            "the egress policies allow some destinations, but not the cluster DNS");
        }
    }

    private static boolean allowsOnlyAddresses(Yaml rule) {
        return !rule.listAt("to").isEmpty() && rule.listAt("to").stream().allMatch(peer -> peer.has("ipBlock"));
    }

    /** The DNS server is in a namespace of its own, which a selector of pods alone does not reach. */
    private static boolean mayLeadToDns(Yaml rule) {
        var peers = rule.listAt("to");
        return peers.isEmpty() || peers.stream().anyMatch(peer -> peer.has("namespaceSelector") || peer.has("ipBlock"));
    }
}
