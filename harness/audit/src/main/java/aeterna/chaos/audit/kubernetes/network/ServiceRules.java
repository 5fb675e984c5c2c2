package aeterna.chaos.audit.kubernetes.network;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.pods.Placement;
import aeterna.chaos.audit.kubernetes.pods.Remedies;
import aeterna.chaos.audit.kubernetes.pods.WorkloadCheck;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.RouteRule;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The rules for the routing of Services and Ingresses. */
public final class ServiceRules {
    private ServiceRules() {}

    /** A Service with a targetPort that none of its pods declares. */
    public static final Rule NO_SUCH_PORT = new Rule(
            "no-such-port",
            Severity.ERROR,
            "Connections to this port of the Service are refused.",
            "Set targetPort to the number or name of a container port.",
            "https://kubernetes.io/docs/concepts/services-networking/service/#defining-a-service",
            Rule.forKind("Service", ServiceRules::noSuchPort));

    private static void noSuchPort(Yaml service, Manifests manifests, Findings findings) {
        var selected = Backends.hasPods(service) ? manifests.selected(service) : List.<PodController>of();
        var missing = service.listAt("spec", "ports").stream()
                .filter(port -> !selected.isEmpty()
                        && selected.stream().noneMatch(pods -> mayListenOn(pods, Backends.target(port))))
                .toList();
        if (missing.isEmpty()) {
            return;
        }
        var targets = missing.stream().map(Backends::target).toList();
        var clients = Backends.clientPorts(service).map(Backends::target).toList();
        // A named port must be declared. A process can listen on a number that it does not declare.
        var named = targets.stream().noneMatch(target -> target.matches("\\d+"));
        var unreachable = !clients.isEmpty() && targets.containsAll(clients) && !Backends.isHeadless(service);
        findings.of(selected.get(0))
                .atMost(Severity.WARNING, !named || !unreachable)
                .atMost(
                        Severity.INFO,
                        !unreachable && (!named || clients.stream().noneMatch(targets::contains)))
                .at(
                        missing.get(0).atOrSelf("targetPort"),
                        KubeObjects.id(service),
                        "no container of "
                                + selected.stream().map(PodController::name).collect(Collectors.joining(" or "))
                                + " declares port " + String.join(", ", targets));
    }

    /** Operators and other controllers add ports that the manifests do not show. */
    private static boolean mayListenOn(PodController pods, String target) {
        var ports = Backends.ports(pods);
        return ports.stream().anyMatch(port -> Backends.isOneOf(port, Set.of(target)))
                || (ports.isEmpty() && target.matches("\\d+"))
                || pods.object().isGenerated()
                || Backends.mention(pods, target);
    }

    /** A Service with a Local traffic policy whose pods do not run on every node. */
    public static final Rule LOCAL_TRAFFIC_POLICY = new Rule(
            "local-only",
            Severity.WARNING,
            "Requests that arrive at a node without one of the Service's pods get no response. Each lost pod can add such a node.",
            "Use the traffic policy Cluster, or run the pods as a DaemonSet.",
            "https://kubernetes.io/docs/reference/networking/virtual-ips/#traffic-policies",
            "AeternaPodLossScenario",
            Rule.forKind("Service", ServiceRules::localTrafficPolicy));

    private static void localTrafficPolicy(Yaml service, Manifests manifests, Findings findings) {
        var selected = manifests.behind(service);
        if (!selected.isEmpty()
                && selected.stream()
                        .noneMatch(pods -> pods.kind().equals("DaemonSet") || Placement.isBesideTheStack(pods))) {
            localPolicy(service)
                    .ifPresent(policy -> findings.at(
                            policy,
                            KubeObjects.id(service),
                            "traffic is dropped on nodes without a pod of "
                                    + selected.get(0).name()));
        }
    }

    /** Load balancers health-check the nodes and avoid those without a pod. NodePort clients do not. */
    private static Optional<Yaml> localPolicy(Yaml service) {
        return service.matching("Local", "spec", "internalTrafficPolicy")
                .or(() -> service.matching("Local", "spec", "externalTrafficPolicy")
                        .filter(policy -> service.is("NodePort", "spec", "type")));
    }

    /** A Service with a cluster IP and publishNotReadyAddresses. */
    public static final Rule PUBLISHES_NOT_READY_ADDRESSES = new Rule(
            "serves-unready",
            Severity.WARNING,
            "Clients are sent to pods that are starting, terminating or broken.",
            "Use publishNotReadyAddresses only on a headless Service for peer discovery, and give clients another Service.",
            "https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/#pod-s-hostname-and-subdomain-fields",
            "AeternaPodLossScenario",
            Rule.forKind("Service", ServiceRules::publishesNotReadyAddresses));

    private static void publishesNotReadyAddresses(Yaml service, Manifests manifests, Findings findings) {
        service.at("spec", "publishNotReadyAddresses")
                .filter(Yaml::isTrue)
                .filter(unready -> !Backends.isHeadless(service)
                        && !Backends.isForOnePod(service)
                        && !manifests.behind(service).isEmpty())
                // A role label usually picks the right pods, but one that hangs cannot remove its label.
                .ifPresent(unready -> findings.atMost(
                                Severity.INFO, manifests.selected(service).isEmpty())
                        .at(
                                unready,
                                KubeObjects.id(service),
                                "the Service ignores the readiness of its pods",
                                Optional.of(Remedies.ofSpec(Remedies.ONLY_READY_PODS))
                                        // Voters may need this Service to find each other before they are ready.
                                        .filter(patch -> manifests.behind(service).stream()
                                                .allMatch(pods -> pods.quorum().isEmpty()))));
    }

    /** A StatefulSet whose serviceName is not a headless Service. */
    public static final Rule MISSING_HEADLESS_SERVICE = new Rule(
            "pods-without-names",
            Severity.WARNING,
            "The pods have no stable DNS names, so peers may not find each other after a restart.",
            "Add a Service with clusterIP: None that selects the pods, and name it in spec.serviceName.",
            "https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#stable-network-id",
            WorkloadCheck.of(ServiceRules::missingHeadlessService));

    private static void missingHeadlessService(PodController pods, Manifests manifests, Findings findings) {
        if (!pods.kind().equals("StatefulSet") || pods.replicas() < 2) {
            return;
        }
        var namespace = KubeObjects.namespace(pods.object());
        pods.object()
                .scalarAt("spec", "serviceName")
                .filter(name -> manifests.hasKind("Service", namespace)
                        && manifests
                                .named("Service", name.text(), namespace)
                                .filter(Backends::isHeadless)
                                .isEmpty())
                .ifPresent(name -> findings.at(name, pods.id(), "there is no headless Service " + name.text()));
    }

    /** An Ingress backend whose Service or port does not exist. */
    public static final Rule MISSING_INGRESS_BACKEND = new Rule(
            "leads-nowhere",
            Severity.ERROR,
            "Every request for this path gets an error page.",
            "Use the name of an existing Service and one of its ports.",
            "https://kubernetes.io/docs/concepts/services-networking/ingress/#ingress-rules",
            Rule.forKind("Ingress", ServiceRules::missingIngressBackend));

    /** The AWS Load Balancer Controller's marker for a backend that is not a Service. */
    private static final String BY_ANNOTATION = "use-annotation";

    private static void missingIngressBackend(Yaml ingress, Manifests manifests, Findings findings) {
        // Without any Service in the namespace, the Services are in other files.
        if (manifests.hasKind("Service", KubeObjects.namespace(ingress))) {
            for (var rule : RouteRule.of(ingress)) {
                var name = rule.service();
                var service = manifests.named("Service", name, KubeObjects.namespace(ingress));
                if (!rule.port().equals(BY_ANNOTATION) && (service.isEmpty() || !hasPort(rule, service.get()))) {
                    findings.unless(manifests.unknownController(ingress).filter(doubt -> service.isEmpty()))
                            .at(
                                    rule.backend(),
                                    KubeObjects.id(ingress),
                                    "there is no Service " + name + " with port " + rule.port());
                }
            }
        }
    }

    private static boolean hasPort(RouteRule rule, Yaml service) {
        return service.is("ExternalName", "spec", "type")
                || service.listAt("spec", "ports").stream().anyMatch(rule::leadsTo);
    }
}
