package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.kubernetes.controllers.SecondReplica;
import aeterna.chaos.audit.kubernetes.lifecycle.TerminationRules;
import aeterna.chaos.audit.kubernetes.network.ServiceRules;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.yaml.Yaml;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Withholds each patch that could harm production in a way that a testbed does not show. Every fix passes through it. */
record PatchGuard(Facts facts) {
    private static final Pattern MORE_PODS = Pattern.compile("/spec/(replicas|minReplicas)");
    private static final Pattern STORAGE = Pattern.compile(
            ".*/(volumeMounts.*|volumeClaimTemplates.*|volumes(/\\d+/(persistentVolumeClaim|hostPath).*)?)");
    private static final Pattern PLACEMENT = Pattern.compile(
            ".*/(nodeName|nodeSelector|affinity|tolerations|topologySpreadConstraints|failurePolicy)(/.*)?");
    private static final Pattern DATA_PATH = Pattern.compile("(?i).*(data|/db|store|/var/lib/).*");

    static final String SHARE_SESSIONS = "The users' sessions ended with the pod, so a second pod would not know them."
            + " First share the sessions, in a database, a cache or signed cookies. Then add a replica.";

    /** Whether a client had to log in again after the fault. */
    boolean lostSessions() {
        return facts.history
                .all(LedgerEvent.ClientNoticed.class)
                .anyMatch(notice -> notice.kind() == LedgerEvent.Notice.SESSION_ENDED);
    }

    /** The same cause, with advice in place of a harmful fix. */
    FoundCause checked(FoundCause found) {
        return found.fix().stream()
                .flatMap(fix -> fix.patches().stream())
                .flatMap(patch -> JsonMapper.shared()
                        .readTree(patch.jsonPatch())
                        .valueStream()
                        .flatMap(operation -> found.about().stream()
                                .flatMap(workload -> objection(workload, patch, operation).stream())))
                .findFirst()
                .map(found::advising)
                .orElse(found);
    }

    private Optional<String> objection(PodSet workload, Explanation.ObjectPatch patch, JsonNode operation) {
        var path = operation.path("path").asString();
        var value = operation.path("value");
        var overwrites = !operation.path("op").asString().equals("add");
        var surges = path.equals("/spec/strategy/type") && value.asString("").equals("RollingUpdate");
        if ((surges || MORE_PODS.matcher(path).matches()) && mayHoldData(workload)) {
            return Optional.of(SecondReplica.FOR_STORES);
        }
        if (MORE_PODS.matcher(path).matches() && lostSessions()) {
            return Optional.of(SHARE_SESSIONS);
        }
        if (overwrites && STORAGE.matcher(path).matches()) {
            return Optional.of("Check where the application keeps its data before you change its volumes.");
        }
        // A hook takes its time from the grace period.
        var crowds =
                path.contains("/lifecycle") && (overwrites || mayHoldData(workload) || workload.gracePeriod() < 15);
        if (crowds || (path.endsWith("/terminationGracePeriodSeconds") && value.asInt(0) < workload.gracePeriod())) {
            return Optional.of(TerminationRules.MISSING_PRE_STOP_DELAY.about().fix());
        }
        if (overwrites
                && PLACEMENT.matcher(path).matches()
                && !(path.endsWith("/podAffinity") && onlyPrefersItself(workload))) {
            return Optional.of(
                    "Let the pods run on more nodes and zones, as far as the reasons for their placement rules allow.");
        }
        if (facts.manifests
                .named(patch.kind(), patch.name(), patch.namespace())
                .filter(Backends::isHeadless)
                .isPresent()) {
            return Optional.of(
                    ServiceRules.PUBLISHES_NOT_READY_ADDRESSES.about().fix());
        }
        if (path.equals("/spec/maxUnavailable") && needsEveryPod(workload)) {
            return Optional.of(
                    "Add replicas, in the way that the application supports, until it can spare one. Then allow one eviction.");
        }
        return Optional.empty();
    }

    private boolean mayHoldData(PodSet workload) {
        return workload.keepsState()
                || receivesWrites(workload)
                || workload.written().stream()
                        .flatMap(pods -> pods.containers().stream())
                        .flatMap(container -> container.listAt("volumeMounts").stream())
                        .anyMatch(mount -> !mount.isTrue("readOnly")
                                && DATA_PATH
                                        .matcher(mount.textAt("mountPath").orElse(""))
                                        .matches());
    }

    /** Whether the clients' writes may end at this workload. */
    private boolean receivesWrites(PodSet workload) {
        return facts.history.externalClients().stream()
                .filter(Client::sendsWrites)
                .map(client -> Hop.of(facts, client))
                .anyMatch(path -> (path.isEmpty()
                                || path.stream().anyMatch(hop -> hop.behind().contains(workload)))
                        && path.stream().noneMatch(hop -> hop.caller().equals(Optional.of(workload))));
    }

    /** Such an affinity has no other effect than to gather the pods, and they must already work without it. */
    private static boolean onlyPrefersItself(PodSet workload) {
        var affinity = workload.podSpec("affinity", "podAffinity").orElseThrow();
        var own = workload.spec("selector", "matchLabels").map(Yaml::textsAt);
        return !affinity.has(PodController.REQUIRED)
                && affinity.listAt(PodController.PREFERRED).stream()
                        .allMatch(term -> own.equals(
                                Optional.of(term.textsAt("podAffinityTerm", "labelSelector", "matchLabels"))));
    }

    private static boolean needsEveryPod(PodSet workload) {
        return workload.before().size() == 1
                || workload.written()
                        .filter(pods -> pods.quorum().isPresent() && pods.voters() == 2)
                        .isPresent();
    }
}
