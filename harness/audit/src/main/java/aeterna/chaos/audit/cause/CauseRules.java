package aeterna.chaos.audit.cause;

import aeterna.chaos.manifest.Explainer;
import aeterna.chaos.manifest.VersionPair;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.PromiseIds;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.yaml.Yaml;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Explains the most serious promise that a run has broken. A rule has a result only if the run confirms it. */
public final class CauseRules implements Explainer {
    /** For {@link java.util.ServiceLoader}. */
    public CauseRules() {}

    @Override
    public Explanation explain(History history, List<Yaml> objects, Topology topology) {
        return explain(history, objects, Optional.empty(), topology);
    }

    @Override
    public Explanation explain(History history, VersionPair versions, Topology topology) {
        return explain(history, versions.after(), Optional.of(versions), topology);
    }

    private static Explanation explain(
            History history, List<Yaml> objects, Optional<VersionPair> versions, Topology topology) {
        if (history.injection().isEmpty()) {
            return new Explanation(List.of(), Optional.empty(), Optional.empty(), List.of());
        }
        var facts = new Facts(history, objects, versions, topology);
        // An upgrade that is HELD can still disrupt more than a restart.
        var held = history.all(Finding.class).noneMatch(finding -> finding.verdict() == Verdict.BROKEN);
        var broken = history.all(Finding.class)
                .filter(finding -> (held && history.isUpgrade())
                        ? PromiseIds.covers("recoveryTime", finding.id())
                        : finding.verdict() == Verdict.BROKEN)
                .toList();
        var lost = broken.stream().filter(Finding::lostData).findFirst();
        if (lost.isPresent()) {
            var data = new LostData(facts);
            return explanation(
                    facts,
                    FoundCause.first(
                            () -> MigrationLoss.of(facts).flatMap(MigrationLoss::cause),
                            new AbandonedJobs(facts)::cause,
                            () -> data.cause(lost.get())),
                    data.wasHiddenByUpgrade(lost.get()),
                    new Story(facts, facts.end));
        }
        var stuck = history.first(RunEvent.FaultStuck.class);
        if (stuck.isPresent()) {
            var steps = new Story(facts, stuck.get().at());
            steps.add(
                    stuck.get().at(),
                    refusesEvictions(stuck.get())
                            ? "the API server refused an eviction"
                            : "the operation had not completed");
            var cause = FoundCause.first(
                    () -> new VersionCauses(facts).ofStuck(stuck.get()),
                    () -> new MigrationCauses(facts).ofStuck(stuck.get()),
                    () -> stuck(facts, stuck.get()));
            return explanation(facts, cause, stuck.get().at() < facts.rollback, steps);
        }
        // After a fault that is expected to hurt, the time since its removal is the sharper question.
        var failure = Stream.concat(
                        named(broken, "recoveryAfterHealing"),
                        named(broken, "recoveryTime", "totalDowntime", "errorRate", "healthyAtEnd"))
                .flatMap(finding -> Failure.of(facts, finding)
                        .filter(found ->
                                !finding.id().equals("healthyAtEnd") || found.to() > facts.end - 2 * Facts.BLUR)
                        .stream())
                .findFirst();
        var operation = named(broken, PromiseIds.OPERATIONS).findFirst().flatMap(_ -> OperationCauses.of(facts));
        if (failure.isPresent()) {
            return outage(facts, failure.get(), operation);
        }
        var story = new Story(facts, facts.end);
        if (operation.isPresent()) {
            return explanation(
                    facts,
                    operation.get().cause(),
                    false,
                    story,
                    List.of(),
                    operation.get().period());
        }
        new Stores(facts)
                .report(Spans.of(facts.fault, facts.end), "")
                .ifPresent(waiting -> story.add(waiting.at(), waiting.what()));
        var slow = history.isUpgrade() && broken.stream().anyMatch(finding -> finding.reason() == Reason.SLOW);
        return explanation(facts, ofPods(facts, broken).or(() -> ofLatency(facts, broken)), slow, story);
    }

    private static Stream<Finding> named(List<Finding> findings, String... ids) {
        return Stream.of(ids).flatMap(id -> findings.stream().filter(finding -> PromiseIds.covers(id, finding.id())));
    }

    private static Explanation outage(Facts facts, Failure failure, Optional<OperationCauses> operation) {
        var causes = new OutageCauses(facts, failure);
        var story = new Story(facts, failure.servedAgain());
        if (facts.isChange() || failure.began() > facts.fault + Spans.SECOND) {
            story.addEdge(failure.began(), "requests began to fail");
        }
        new Stores(facts)
                .report(failure.span(), failure.client().name())
                .ifPresent(waiting -> story.add(waiting.at(), waiting.what()));
        story.addEdge(
                failure.servedAgain(),
                failure.lastsToTheEnd(facts) ? "requests were still failing" : "requests succeeded again");
        var lasting =
                failure.from() < facts.rollback && failure.to() > Math.min(facts.rollback, facts.end) - Facts.BLUR;
        var lock = new MigrationCauses(facts).ofLock(failure, story);
        if (lock.isPresent()) {
            // Every pod on the path waited for the lock, so their logs add nothing.
            return explanation(facts, lock, false, story, List.of(), failure.span());
        }
        var versions = new VersionCauses(facts);
        var cause = FoundCause.first(
                () -> versions.ofPods(failure, causes.path()),
                () -> versions.ofRemoval(failure, causes.path()),
                causes::cause,
                () -> operation.flatMap(failed -> failed.causeOf(failure)));
        return explanation(facts, cause, lasting, story, causes.path(), failure.span());
    }

    /** A stuck drain quotes the API server's answer for each pod that it did not evict. */
    private static boolean refusesEvictions(RunEvent.FaultStuck stuck) {
        return stuck.what().matches("(?is).*disruption ?budget.*");
    }

    private static Optional<FoundCause> stuck(Facts facts, RunEvent.FaultStuck stuck) {
        var window = Spans.of(facts.fault, stuck.at());
        var refusals = refusesEvictions(stuck);
        return facts.workloads.stream()
                .flatMap(workload -> {
                    var named = workload.pods().stream()
                            .filter(pod -> Pattern.compile(Pattern.quote(pod.id()) + "(?![\\w-])")
                                    .matcher(stuck.what())
                                    .find())
                            .findFirst();

                    if (named.isPresent()) {
                        return (named.get().stopped() < stuck.at()
                                        ? new SlowStop(facts, workload).cause(named.get())
                                        : refusals
                                                ? new BudgetCauses(facts, workload).blocking(window, stuck.what())
                                                : Optional.<FoundCause>empty())
                                .stream();
                    }
                    var concerned = !refusals
                            && !facts.undoneBy(Undo.Uncordon.class)
                            && (workload.rolledOut() || facts.hit().contains(workload) || facts.isChanged(workload));
                    return concerned ? new MissingPods(facts, workload, window).cause().stream() : Stream.empty();
                })
                .findFirst();
    }

    private static Optional<FoundCause> ofLatency(Facts facts, List<Finding> broken) {
        return named(broken, "latency")
                .filter(finding -> !PromiseIds.covers("latency.after", finding.id()))
                .flatMap(finding -> finding.limit().flatMap(new InjectedLatency(facts)::cause).stream())
                .findFirst();
    }

    /** The promises about pods rather than requests. */
    private static Optional<FoundCause> ofPods(Facts facts, List<Finding> broken) {
        return FoundCause.first(
                () -> ScaleOutCauses.of(facts, broken),
                () -> named(broken, "noCollateralRestarts")
                        .findFirst()
                        .flatMap(any -> facts.workloads.stream()
                                .filter(workload -> workload.before().stream()
                                        .anyMatch(pod -> !facts.isHit(pod)
                                                && (!pod.exits().isEmpty() || pod.stopped() < facts.end)))
                                .map(workload -> new Restarts(facts, workload))
                                .flatMap(restarts -> restarts.cause().or(restarts::removal).stream())
                                .findFirst()),
                () -> named(broken, "minReady")
                        .flatMap(finding ->
                                facts
                                        .workload(finding.id()
                                                .substring(finding.id().indexOf('.') + 1))
                                        .stream())
                        .flatMap(workload -> tooFewReady(facts, workload).stream())
                        .findFirst(),
                () -> named(broken, "rescheduled", "newPodReady")
                        .findFirst()
                        .flatMap(finding -> incomplete(
                                facts,
                                Spans.of(facts.fault, facts.held.isEmpty() ? facts.end : facts.held.end()),
                                workload -> !finding.id().contains(".")
                                        || List.of(finding.id().split("[.+]", -1))
                                                .contains(workload.name()))),
                () -> named(broken, "redundancyTime", "healthyAtEnd")
                        .findFirst()
                        .flatMap(any -> {
                            var window = Spans.of(
                                    Math.max(facts.fault, facts.held.end()),
                                    facts.history
                                            .first(Entry.Redundant.class)
                                            .map(Entry::at)
                                            .orElse(facts.end));
                            return new Stores(facts)
                                    .reported(window, "")
                                    .or(() -> incomplete(facts, window, workload -> true));
                        }));
    }

    private static Optional<FoundCause> tooFewReady(Facts facts, PodSet workload) {
        var evicted = (int) workload.before().stream().filter(facts::evicted).count();
        return FoundCause.first(
                () -> EmptyService.rollout(facts, workload, 1),
                () -> evicted > 1 ? new BudgetCauses(facts, workload).permitting(evicted) : Optional.empty(),
                new Restarts(facts, workload)::cause);
    }

    /** Explains the workload that was incomplete for longest. Among equals, one with an obstacle comes first. */
    private static Optional<FoundCause> incomplete(Facts facts, Spans window, Predicate<PodSet> concerned) {
        Function<PodSet, Spans> unfinished = workload -> facts.reduced(workload)
                .or(
                        workload.wasIncomplete()
                                ? Spans.NONE
                                : Spans.union(workload.counted().stream()
                                        .map(pod -> Spans.of(pod.created(), pod.deleted())
                                                .without(pod.ready()))))
                .or(
                        workload.rolledOut()
                                ? Spans.union(workload.before().stream().map(PodLife::alive))
                                : Spans.NONE)
                .and(window);
        var late = facts.workloads.stream()
                .filter(workload ->
                        concerned.test(workload) && unfinished.apply(workload).shareOf(window) >= Failure.MOST)
                .sorted(Comparator.comparingLong(
                        workload -> -unfinished.apply(workload).length()))
                .map(workload -> new MissingPods(facts, workload, unfinished.apply(workload)))
                .toList();
        return FoundCause.first(
                () -> late.stream()
                        .flatMap(missing -> missing.obstacle().stream())
                        .findFirst(),
                () -> late.stream().flatMap(missing -> missing.cause().stream()).findFirst());
    }

    private static Explanation explanation(Facts facts, Optional<FoundCause> found, boolean lasting, Story story) {
        return explanation(facts, found, lasting, story, List.of(), Spans.of(facts.fault, facts.end));
    }

    /** @param lasting whether the defect stayed for as long as a changed version did */
    private static Explanation explanation(
            Facts facts, Optional<FoundCause> ofRules, boolean lasting, Story story, List<Hop> path, Spans period) {
        var versions = new VersionCauses(facts);
        var found = versions.completed(ofRules.map(new PatchGuard(facts)::checked), lasting);
        var hit = facts.isChange()
                ? PodVersions.of(facts).stream().map(PodVersions::workload).toList()
                : facts.hit().stream()
                        .filter(workload -> facts.hit().size() == 1
                                || path.stream().anyMatch(hop -> hop.behind().contains(workload)))
                        .toList();
        var about = found.map(FoundCause::about).filter(some -> !some.isEmpty() || !facts.isChange());
        about.orElse(hit).stream().limit(2).forEach(workload -> story.tell(workload, path));
        if (!facts.held.isEmpty()
                && facts.history.first(RunEvent.FaultStuck.class).isEmpty()) {
            if (facts.history.isUpgrade()) {
                story.add(facts.rollback, "the rollback began");
            } else if (facts.history.all(Finding.class).anyMatch(one -> one.reason() == Reason.ENDED_BY_HEALING)) {
                story.addEdge(facts.history.removalBegan().orElse(facts.held.end()), "the fault was removed");
            } else {
                story.add(facts.held.end(), "the fault was removed");
            }
        }
        // A migration's statements are in the log of the store, and not in that of its sender.
        var lostInChange = facts.isChange() && facts.history.lostData();
        var onPath = path.isEmpty() && (about.isEmpty() || lostInChange)
                ? facts.workloads.stream()
                : path.stream().flatMap(hop -> hop.behind().stream());
        var involved =
                Stream.concat(about.orElse(hit).stream(), onPath).distinct().toList();
        var evidence = new PodEvidence(facts, involved, period);
        return new Explanation(
                story.events(),
                found.map(FoundCause::cause),
                found.flatMap(FoundCause::fix),
                evidence.logLines(),
                evidence.limits(),
                versions.evidence(involved, period),
                Stream.concat(
                                found.isPresent()
                                        ? Stream.empty()
                                        : new FaultEvidence(facts, period).sentences().stream(),
                                PodRequests.sentence(facts, period).filter(any -> !path.isEmpty()).stream())
                        .toList());
    }
}
