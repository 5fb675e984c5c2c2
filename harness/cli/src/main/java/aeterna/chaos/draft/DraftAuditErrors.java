package aeterna.chaos.draft;

import aeterna.chaos.audit.Audit;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.PlacedIssue;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.rules.AuditRules;
import aeterna.chaos.model.Topology;
import aeterna.chaos.yaml.Yaml;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Proposes the experiments that show the audit's errors. The other errors need no fault, or one that the draft's clients would not notice.
 *
 * @param targets those of the clients
 * @param checked the stores whose data a client checks
 */
record DraftAuditErrors(List<DraftTarget> targets, Set<Yaml> checked, String namespace) {

    /** What a draft needs in order to see an error. */
    private enum NeededClient {
        /** The fault itself never completes. */
        NONE,
        CLIENT,
        WRITER,
        WRITER_OF_LEADER
    }

    private record Demonstration(
            NeededClient needs, BiFunction<DraftFaults, DraftTarget, DraftExperiment> experiment) {}

    private static final Demonstration BLOCKED_DRAIN = new Demonstration(NeededClient.NONE, DraftFaults::drain);
    private static final Demonstration STUCK_ROLLOUT = new Demonstration(NeededClient.NONE, DraftFaults::rollout);
    private static final Demonstration LOST_NODE = new Demonstration(NeededClient.CLIENT, DraftFaults::nodeFailure);

    private static final Map<String, Demonstration> BY_RULE = Map.ofEntries(
            Map.entry("budget-blocks", BLOCKED_DRAIN),
            Map.entry("budget-rounds-up", BLOCKED_DRAIN),
            Map.entry("budgets-overlap", BLOCKED_DRAIN),
            Map.entry("no-room", STUCK_ROLLOUT),
            Map.entry("host-port", STUCK_ROLLOUT),
            Map.entry("volume-shared", LOST_NODE),
            Map.entry("cache-stays-on-lost-node", LOST_NODE),
            Map.entry("too-few-sentinels", LOST_NODE),
            Map.entry("data-in-pod", new Demonstration(NeededClient.WRITER, DraftFaults::crash)),
            Map.entry("writes-stop", new Demonstration(NeededClient.WRITER_OF_LEADER, DraftFaults::standbyFailure)));

    static Set<String> rules() {
        return BY_RULE.keySet();
    }

    /** The experiments for the errors that the objects have on that topology. */
    List<DraftExperiment> experiments(List<Yaml> objects, Topology topology, DraftFaults faults) {
        var byOwner = new HashMap<Yaml, DraftTarget>();
        targets.forEach(target -> target.owner().ifPresent(owner -> byOwner.putIfAbsent(owner, target)));
        var rules = AuditRules.all().stream()
                .filter(rule -> BY_RULE.containsKey(rule.about().id()))
                .toList();
        return new Audit(rules)
                .of(Manifests.of(objects, topology)).stream()
                        .filter(found -> found.about().severity() == Severity.ERROR)
                        .flatMap(found ->
                                showing(found, Optional.ofNullable(byOwner.get(found.subject())), faults).stream())
                        .toList();
    }

    private Optional<DraftExperiment> showing(PlacedIssue found, Optional<DraftTarget> ofClient, DraftFaults faults) {
        var demonstration = BY_RULE.get(found.about().id());
        var written = ofClient.filter(any -> checked.contains(found.subject()));
        var target = switch (demonstration.needs()) {
            case NONE -> ofClient.or(() -> DraftTarget.withoutClient(found.subject(), namespace));
            case CLIENT -> ofClient;
            case WRITER -> written;
            case WRITER_OF_LEADER -> written.filter(DraftTarget::isLeader);
        };
        return target.map(one -> demonstration.experiment().apply(faults, one))
                .filter(one -> one.event() != DraftEvent.ROLLOUT || one.target().canRollOut())
                .map(one -> one.noting(List.of("Expect BROKEN. To see why, run: ./chaos audit --explain "
                        + found.about().id())));
    }
}
