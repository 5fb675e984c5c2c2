package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.PlacedIssue;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.PodState.PodStep;
import aeterna.chaos.model.Wait;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The causes inside replicated stores: what their components report, and what their roles and quorums show. */
record Stores(Facts facts) {
    /**
     * The most relevant report in that time, the latest among equals. Those from before the fault's removal come first, because the
     * removal causes new waits.
     */
    Optional<Entry.Waiting> report(Spans window, String client) {
        var failed = failedComponents(client);
        return reports(window)
                .filter(waiting -> failed.isEmpty() || failed.contains(waiting.component()))
                .min(Comparator.<Entry.Waiting, Boolean>comparing(
                                waiting -> !facts.held.isEmpty() && waiting.at() > facts.held.end())
                        .thenComparing(Entry.Waiting::telling)
                        .thenComparing(
                                Comparator.comparingLong(Entry.Waiting::at).reversed()));
    }

    /** The components that were hit: the client's own, or else those that lost their leader. */
    private Set<String> failedComponents(String client) {
        var roles = new HashMap<String, Entry.RoleChanged>();
        facts.history
                .all(Entry.RoleChanged.class)
                .filter(role -> role.at() <= facts.fault)
                .forEach(role -> roles.put(role.pod(), role));
        var hit = facts.hit().stream()
                .flatMap(workload -> workload.pods().stream())
                .filter(facts::isHit)
                .flatMap(pod -> Stream.ofNullable(roles.get(pod.name())))
                .toList();
        var origin = facts.history.origins().apply(client);
        return Stream.<Predicate<Entry.RoleChanged>>of(
                        role -> origin.belongsTo(role.component()), Entry.RoleChanged::leads, role -> true)
                .map(which -> hit.stream()
                        .filter(which)
                        .map(Entry.RoleChanged::component)
                        .collect(Collectors.toSet()))
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(Set.of());
    }

    private Stream<Entry.Waiting> reports(Spans window) {
        return facts.history
                .all(Entry.Waiting.class)
                .filter(waiting -> window.touches(waiting.at() - Facts.BLUR, waiting.at())
                        && waiting.telling() != Wait.Relevance.CIRCUMSTANCE);
    }

    /** A report that confirms a finding of the audit, which has the place and the fix. */
    Optional<FoundCause> confirmed(Spans window) {
        return reports(window)
                .filter(waiting -> !waiting.confirms().isEmpty())
                .reduce((earlier, later) -> later)
                .flatMap(waiting -> facts.audit(waiting.confirms())
                        .findFirst()
                        .map(found -> synchronous(found, workloads(waiting))));
    }

    /** A component's own diagnosis. */
    Optional<FoundCause> reported(Spans window, String client) {
        return report(window, client)
                .filter(waiting -> waiting.telling() == Wait.Relevance.CAUSE)
                .map(waiting -> FoundCause.of(
                        "reported",
                        workloads(waiting),
                        Optional.empty(),
                        "Component " + waiting.component() + " reports: " + FoundCause.quoted(waiting.what())));
    }

    private List<PodSet> workloads(Entry.Waiting waiting) {
        var members = facts.history
                .all(Entry.RoleChanged.class)
                .filter(role -> role.component().equals(waiting.component()))
                .map(Entry.RoleChanged::pod)
                .toList();
        return facts.hit().stream()
                .filter(workload -> workload.pods().stream().anyMatch(pod -> members.contains(pod.name())))
                .toList();
    }

    private FoundCause synchronous(PlacedIssue found, List<PodSet> about) {
        return FoundCause.of(
                        "synchronous-replication",
                        about,
                        Optional.of(found.place()),
                        "The synchronous replication of "
                                + found.issue().object().replace('/', ' ') + " cannot spare a replica, because "
                                + found.issue().what() + ".")
                .fixedBy(Fixes.advice(found));
    }

    /** Writes that failed exactly while a store lacked a replica which every write needs. */
    Optional<FoundCause> everyReplicaNeeded(Failure failure, PodSet workload) {
        var reduced = facts.reduced(workload);
        var led = reduced.without(leaderless(workload));
        return failure.client().kind() == Op.Kind.WRITE && failure.isMostlyIn(led) && !failure.wasServedIn(led)
                ? facts.audit(workload, "writes-stop").map(found -> synchronous(found, List.of(workload)))
                : Optional.empty();
    }

    Optional<FoundCause> lostQuorum(Failure failure, PodSet workload) {
        var voters = workload.before().size();
        var quorum = workload.written()
                .flatMap(PodController::quorum)
                .filter(found -> found.otherVoters() == 0 && voters > 1);
        var below = Spans.fewerThan(
                        voters / 2 + 1,
                        workload.pods().stream().map(this::running).toList())
                .since(facts.fault);
        if (quorum.isEmpty() || !failure.isMostlyIn(below)) {
            return Optional.empty();
        }
        var lost = workload.before().stream()
                .filter(pod -> !running(pod).contains(below.start() + Spans.SECOND / 10))
                .toList();
        var text = workload.title() + " lost " + lost.size() + " of its " + voters + " voters, and "
                + quorum.get().name() + " needs a majority.";
        if (lost.size() > 1 && lost.stream().allMatch(facts::evicted)) {
            return new BudgetCauses(facts, workload).permitting(lost.size()).map(found -> found.after(text));
        }
        var finding = 2 * lost.size() == voters
                ? facts.audit(workload, "even-voters", "no-spare-voter")
                : Optional.<PlacedIssue>empty();
        // Spreading helps only against the failure of one node or one zone.
        var together = lost.size() > 1
                && lost.stream().allMatch(facts::lostItsNode)
                && lost.stream().map(facts::zone).distinct().count() == 1;
        var confirmed = finding.or(() -> together ? facts.audit(workload, "zone-loss", "one-node") : Optional.empty());
        var found = FoundCause.of("quorum-lost", workload, confirmed.map(PlacedIssue::place), text)
                .fixedBy(confirmed.map(Fixes::advice));
        return Optional.of(
                together || lost.size() == voters || confirmed.isPresent()
                        ? found
                        : found.advising(
                                "Run " + (2 * lost.size() + 1) + " voters to survive this fault, or expect BROKEN."));
    }

    /** A voter without a majority is often not Ready, but it still runs. */
    private Spans running(PodLife pod) {
        return pod.ready()
                .or(pod.isNew() ? Spans.NONE : pod.in(PodStep.UNREADY))
                .without(facts.silenced(pod));
    }

    /** While no running pod led, in a workload that had a leader. */
    Spans leaderless(PodSet workload) {
        var leading = Spans.union(workload.pods().stream()
                .map(pod -> Spans.during(
                                facts.history
                                        .all(Entry.RoleChanged.class)
                                        .filter(role -> role.pod().equals(pod.name()))
                                        .toList(),
                                Entry.RoleChanged::leads)
                        .and(pod.alive())
                        .without(facts.silenced(pod))));
        return leading.contains(facts.fault - 1)
                ? Spans.of(facts.fault, facts.end).without(leading)
                : Spans.NONE;
    }

    Optional<FoundCause> noLeader(Failure failure, PodSet workload) {
        var without = leaderless(workload);
        return Optional.of(without)
                .filter(any -> workload.before().size() > 1 && failure.isMostlyIn(without))
                .map(any -> FoundCause.of(
                        "no-leader",
                        workload,
                        workload.title() + " had no leader for " + Spans.seconds(without.length()) + "."));
    }
}
