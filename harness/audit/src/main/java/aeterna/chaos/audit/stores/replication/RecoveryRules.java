package aeterna.chaos.audit.stores.replication;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.stores.settings.PostgresCluster;
import aeterna.chaos.floor.Configuration;
import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.OperatorKind;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.testbed.NodeTimers;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules for what delays the recovery of a replicated store. */
public final class RecoveryRules {
    private RecoveryRules() {}

    /** A CloudNativePG or Dragonfly resource whose timers alone make a recovery take more than 30 seconds. */
    public static final Rule PROMISE_BELOW_FLOOR = new Rule(
            "promise-below-floor",
            Severity.INFO,
            "Clients wait longer than 30 s for a new primary, even in the best case.",
            "Shorten the timer that the finding names.",
            PostgresCluster.DOCS + "failover/",
            "PostgresPrimaryHungScenario",
            RecoveryRules::promiseBelowFloor);

    private static final Duration PROMISED = Duration.ofSeconds(30);

    /** Excludes node failures, because manifests do not specify how fast those are detected. */
    private static final List<FailureMode> OF_PODS =
            List.of(FailureMode.ANNOUNCED, FailureMode.ABRUPT, FailureMode.HUNG);

    private static void promiseBelowFloor(Manifests manifests, Findings findings) {
        Stream.of(OperatorKind.CNPG_CLUSTER, OperatorKind.DRAGONFLY)
                .flatMap(kind -> manifests.ofKind(kind).stream())
                .forEach(store -> checkFloor(store, manifests, findings));
    }

    /** Reports the failure with the longest recovery. */
    private static void checkFloor(Yaml object, Manifests manifests, Findings findings) {
        new Configuration(manifests, new NodeTimers("Kubernetes defaults", Map.of(), Map.of(), Map.of()))
                .formula(object)
                .ifPresent(formula -> OF_PODS.stream()
                        .max(Comparator.comparing(
                                failure -> formula.after(failure).least().total()))
                        .filter(failure ->
                                formula.after(failure).least().total().compareTo(PROMISED) > 0)
                        .ifPresent(failure -> findings.at(
                                object,
                                KubeObjects.id(object),
                                failure.words() + ": the minimum recovery time is "
                                        + formula.after(failure).least().explained())));
    }

    /** A CloudNativePG or Dragonfly operator with one replica. */
    public static final Rule SINGLE_OPERATOR = new Rule(
            "single-operator",
            Severity.WARNING,
            "If the operator runs on the node that fails with the primary, the failover starts minutes later.",
            "Run two replicas of the operator on different nodes, with --leader-elect and a PodDisruptionBudget.",
            PostgresCluster.DOCS + "installation_upgrade/#details-about-the-deployment",
            "PostgresPrimaryNodeLossScenario",
            Rule.forEach(Manifests::podControllers, RecoveryRules::singleOperator));

    private static final Pattern OPERATOR =
            Pattern.compile("(^|/)(cloudnative-pg/cloudnative-pg|dragonflydb/operator)([:@]|$)");

    private static void singleOperator(PodController pods, Manifests manifests, Findings findings) {
        var images = pods.containers().stream().flatMap(container -> container.textAt("image").stream());
        if (pods.kind().equals("Deployment") && pods.replicas() < 2 && images.anyMatch(OPERATOR.asPredicate())) {
            findings.counting(pods)
                    .at(pods.object().atOrSelf("spec", "replicas"), pods.id(), "one pod performs all failovers");
        }
    }

    /** An image version with a known failover bug. */
    public static final Rule KNOWN_FAILOVER_BUGS = new Rule(
            "known-failover-bugs",
            Severity.WARNING,
            "A failover can stall, be reverted, or be noticed by only some of the servers.",
            "Upgrade to the release that the finding names, or a later one.",
            "https://cloudnative-pg.io/docs/1.30/release_notes/v1.30/",
            "PostgresPrimaryHungScenario",
            Rule.forEach(Manifests::podControllers, RecoveryRules::knownFailoverBugs));

    private static final List<Bug> BUGS = List.of(
            new Bug(
                    "cloudnative-pg/cloudnative-pg",
                    "1.30.0",
                    "1.30.2",
                    "a failover can stall permanently, and a frozen primary is not replaced"),
            new Bug(
                    "permitio/opal-server",
                    "0.0.0",
                    "0.9.7",
                    "a server that loses its broadcast connection does not reconnect, but reports that it is healthy"));

    private static void knownFailoverBugs(PodController pods, Manifests manifests, Findings findings) {
        for (var container : pods.containers()) {
            container
                    .at("image")
                    .ifPresent(image -> BUGS.stream()
                            .filter(bug -> bug.isIn(image.textAt().orElse("")))
                            .forEach(bug -> findings.at(image, pods.id(), bug.what() + "; fixed in " + bug.fixed())));
        }
    }

    /** A bug in the releases from {@code since} up to, but excluding, {@code fixed}. */
    private record Bug(String image, String since, String fixed, String what) {
        private boolean isIn(String reference) {
            var match = Pattern.compile("(?:^|/)" + Pattern.quote(image) + ":v?(\\d{1,4}\\.\\d{1,4}\\.\\d{1,4})")
                    .matcher(reference);
            return match.find() && number(match.group(1)) >= number(since) && number(match.group(1)) < number(fixed);
        }

        private static long number(String release) {
            return Stream.of(release.split("\\.", -1))
                    .mapToLong(Long::parseLong)
                    .reduce(0, (sum, part) -> sum * 10_000 + part);
        }
    }

    /** A client that is configured with the address of one pod of a StatefulSet. */
    public static final Rule CLIENT_USES_POD_ADDRESS = new Rule(
            "bound-to-one-pod",
            Severity.WARNING,
            "When that pod is down or no longer the primary, the client fails although other pods could serve it.",
            "Use the Service that routes to a pod which can serve.",
            "https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#stable-network-id",
            RecoveryRules::clientUsesPodAddress);

    /** The host name of a StatefulSet's pod, whose first group is the name of the set. */
    private static final Pattern POD = Pattern.compile("(?<![\\w.-])([\\w-]+)-\\d{1,4}\\.[\\w-]+");

    private static void clientUsesPodAddress(Manifests manifests, Findings findings) {

        for (var client : manifests.podControllers()) {
            // A new member of a quorum needs one address only to join, and a Job may be meant for one pod.
            if (client.quorum().isPresent() || client.isJob() || HelmHooks.isOutsideService(client.object())) {
                continue;
            }
            client.containers().stream()
                    .flatMap(container -> container.listAt("env").stream())
                    .flatMap(variable -> variable.at("value").stream())
                    .forEach(value -> namedOnce(value.textAt().orElse(""))
                            .flatMap(
                                    name -> manifests.podControllersNamed(name, KubeObjects.namespace(client.object())))
                            .filter(set -> !set.name().equals(client.name())
                                    && set.kind().equals("StatefulSet")
                                    && set.replicas() > 1)
                            .forEach(set -> findings.at(
                                    value,
                                    client.id(),
                                    "the variable names only one of the " + set.replicas() + " pods of "
                                            + set.name())));
        }
    }

    /** The StatefulSets for which a text has the host name of only one pod. */
    private static Stream<String> namedOnce(String text) {
        return POD
                .matcher(text)
                .results()
                .collect(Collectors.groupingBy(pod -> pod.group(1), Collectors.counting()))
                .entrySet()
                .stream()
                .filter(set -> set.getValue() == 1)
                .map(Map.Entry::getKey);
    }
}
