package aeterna.chaos.audit.kubernetes.disruption;

import aeterna.chaos.audit.Command;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.manifest.PodController;
import java.util.regex.Pattern;

/** The rules for the drains and pod deletions in Markdown runbooks. */
public final class RunbookRules {
    private RunbookRules() {}

    /** A runbook that deletes a pod by a name which no pod of the workload has. */
    public static final Rule NO_SUCH_POD = new Rule(
            "no-such-pod",
            Severity.WARNING,
            "The command fails with NotFound, so the step tests or repairs nothing.",
            "Select the pod by its labels: kubectl delete $(kubectl get pod -l LABELS -o name | head -1).",
            "https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#pod-identity",
            "AeternaPodLossScenario",
            Rule.forEach(Manifests::commands, RunbookRules::noSuchPod));

    private static final Pattern NUMBERED = Pattern.compile("(.+)-(\\d{1,4})");

    private static void noSuchPod(Command command, Manifests manifests, Findings findings) {
        for (var pod : command.deletedPods()) {
            var numbered = NUMBERED.matcher(pod);
            if (numbered.matches()) {
                var named = manifests
                        .podControllersNamed(numbered.group(1), "")
                        .limit(2)
                        .toList();
                named.stream()
                        .filter(pods ->
                                named.size() == 1 && !hasOrdinal(pods, Integer.parseInt(numbered.group(2)), manifests))
                        .forEach(pods ->
                                findings.at(command.place(), pods.id(), "the workload has no pod named " + pod));
            }
        }
    }

    /** Whether the ordinal exists. Operators number their pods differently. */
    private static boolean hasOrdinal(PodController pods, int number, Manifests manifests) {
        return pods.kind().equals("StatefulSet") && (number < pods.replicas() || !manifests.isDeclared(pods.object()));
    }

    /** A runbook that deletes an instance by its number, although an operator chooses the primary. */
    public static final Rule PRIMARY_ASSUMED_BY_ORDINAL = new Rule(
            "instance-by-number",
            Severity.WARNING,
            "The primary changes with each failover. The command can hit a standby, and a failover test"
                    + " then passes without a failover.",
            "Look up the primary first, for example with kubectl get cluster NAME -o jsonpath={.status.currentPrimary}.",
            "https://cloudnative-pg.io/docs/1.30/failover/",
            "PostgresPrimaryLossScenario",
            Rule.forEach(Manifests::podControllers, RunbookRules::primaryAssumedByOrdinal));

    private static void primaryAssumedByOrdinal(PodController pods, Manifests manifests, Findings findings) {
        if (!pods.kind().equals("StatefulSet") || pods.replicas() < 2 || manifests.isDeclared(pods.object())) {
            return;
        }
        var numbered = Pattern.compile(Pattern.quote(pods.name()) + "-\\d{1,4}");
        for (var command : manifests.commands()) {
            command.deletedPods().stream()
                    .filter(pod -> numbered.matcher(pod).matches())
                    .forEach(pod -> findings.at(
                            command.place(),
                            pods.name(),
                            "the command deletes " + pod + ", but any of the " + pods.replicas()
                                    + " instances can be the primary"));
        }
    }

    /** A runbook that simulates a zone outage by draining a node. */
    public static final Rule DRAIN_AS_ZONE_OUTAGE = new Rule(
            "drain-for-outage",
            Severity.WARNING,
            "The test passes, but a real zone failure removes all nodes of the zone at once and without notice.",
            "Stop or isolate all nodes of the zone at the same time.",
            "https://kubernetes.io/docs/concepts/workloads/pods/disruptions/#voluntary-and-involuntary-disruptions",
            "ZoneOutageScenario",
            Rule.forEach(Manifests::commands, RunbookRules::drainAsZoneOutage));

    private static final Pattern OUTAGE =
            Pattern.compile("(?i)\\b(zones?|azs?|regions?)\\b.*\\b(fail\\w*|outages?|loss|lost|down)\\b"
                    + "|\\b(fail\\w*|outages?|loss|lost)\\b.*\\b(zones?|azs?|regions?)\\b");

    private static void drainAsZoneOutage(Command command, Manifests manifests, Findings findings) {
        if (command.is("kubectl", "drain") && OUTAGE.matcher(command.said()).find()) {
            findings.at(
                    command.place(), command.toString(), "a drain shuts pods down gracefully, and an outage does not");
        }
    }

    /** A runbook that drains a node and does not uncordon it. */
    public static final Rule DRAIN_WITHOUT_UNCORDON = new Rule(
            "left-cordoned",
            Severity.WARNING,
            "The node accepts no pods, so the next failure or rollout has one node fewer to use.",
            "Add kubectl uncordon for the node at the end of the procedure.",
            "https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/",
            "NodeDrainScenario",
            Rule.forEach(Manifests::commands, RunbookRules::drainWithoutUncordon));

    private static void drainWithoutUncordon(Command drain, Manifests manifests, Findings findings) {
        if (drain.is("kubectl", "drain")
                && manifests.commands().stream()
                        .noneMatch(later -> later.is("kubectl", "uncordon")
                                && later.place().file().equals(drain.place().file())
                                && later.place().line() > drain.place().line())) {
            findings.at(drain.place(), drain.toString(), "no kubectl uncordon follows on this page");
        }
    }
}
