package aeterna.chaos.audit.cause;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The causes that lie in the difference between two versions, and the evidence about it. */
record VersionCauses(Facts facts) {
    private static final int LISTED = 8;

    /** The causes of failed requests that a restart of one version would not have. They rest on which pods failed. */
    Optional<FoundCause> ofPods(Failure failure, List<Hop> path) {
        if (!facts.isChange() || !failure.wasAnswered() || failure.mayBeOverload(facts)) {
            return Optional.empty();
        }
        // Every version logs errors while a Service that it calls has no endpoints.
        if (path.stream().anyMatch(hop -> failure.shareIn(hop.empty(facts)) > 1 - Failure.MOST)) {
            return Optional.empty();
        }
        var candidates = PodVersions.of(facts).stream()
                .filter(versions -> path.stream().anyMatch(hop -> hop.behind().contains(versions.workload())))
                .toList();
        return FoundCause.first(
                () -> candidates.stream()
                        .flatMap(versions -> afterRollback(versions, failure).stream())
                        .findFirst(),
                () -> candidates.stream()
                        .flatMap(versions -> duringUpgrade(versions, failure).stream())
                        .findFirst(),
                () -> candidates.stream()
                        .flatMap(versions -> duringRollback(versions, failure).stream())
                        .findFirst());
    }

    private Optional<FoundCause> afterRollback(PodVersions versions, Failure failure) {
        var workload = versions.workload();
        var fresh = Spans.union(versions.fresh().stream().map(PodLife::alive));
        if (failure.from() < facts.rollback
                || !failure.lastsToTheEnd(facts)
                || failure.to() < fresh.end() + 2 * Facts.BLUR
                || versions.failing(versions.restored(), failure.span()).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(rollbackFails(workload));
    }

    static FoundCause rollbackFails(PodSet workload) {
        return FoundCause.of(
                        "rollback-fails",
                        workload,
                        "The previous version of " + workload.title()
                                + " worked before the upgrade, and fails on what the new version has left behind.")
                .advising("First release a version that can read the new data, and write it only in the next one.");
    }

    private Optional<FoundCause> duringUpgrade(PodVersions versions, Failure failure) {
        var workload = versions.workload();
        var old = Spans.union(workload.before().stream().map(pod -> Spans.of(facts.fault, pod.deleted())));
        var span = failure.span().and(old);
        var failedOld = versions.failing(workload.before(), span);
        if (!failure.isMostlyIn(old) || failedOld.isEmpty()) {
            return Optional.empty();
        }
        if (versions.freshWorkedBeside(failedOld, span)) {
            var found = FoundCause.of(
                            "old-version-fails",
                            workload,
                            "The running pods of " + workload.title()
                                    + " began to fail when the new version was deployed, and its new pods worked.")
                    .advising("The previous version must keep working during the rollout."
                            + " Stop using a column, a format or a Service in one release, and remove it in the next.");
            return Optional.of(new MigrationCauses(facts).withJobAtStart(found, failure, workload.before()));
        }
        // Errors that outlast the old pods are not those of the mixture.
        return Optional.of(mixedVersions(workload))
                .filter(any -> !hostWasSaturated(failure)
                        && facts.rollback > old.end() + 2 * Facts.BLUR
                        && failure.wasServedIn(Spans.of(old.end(), Math.min(facts.rollback, facts.end))));
    }

    /** A rollback mixes the versions again. */
    private Optional<FoundCause> duringRollback(PodVersions versions, Failure failure) {
        var mixed = Spans.union(versions.fresh().stream().map(PodLife::alive))
                .and(Spans.union(versions.restored().stream().map(PodLife::alive)));
        return Optional.of(mixedVersions(versions.workload()))
                .filter(any -> failure.from() >= facts.rollback
                        && !failure.lastsToTheEnd(facts)
                        && failure.isMostlyIn(mixed)
                        && !hostWasSaturated(failure)
                        && !versions.failing(versions.fresh(), failure.span()).isEmpty()
                        && !versions.failing(versions.restored(), failure.span())
                                .isEmpty());
    }

    /** Starting pods can saturate the host, and then both versions fail too, for just as long. */
    private boolean hostWasSaturated(Failure failure) {
        return failure.isMostlyIn(
                Spans.of(facts.history.all(Entry.Saturated.class).map(one -> new Spans.Span(one.began(), one.at()))));
    }

    private static FoundCause mixedVersions(PodSet workload) {
        return FoundCause.of(
                        "mixed-versions",
                        workload,
                        "Both versions of " + workload.title()
                                + " failed while they ran side by side, and each worked alone.")
                .advising("First release a version that accepts the old and the new form, and switch in the next one.");
    }

    /** For a Service whose last endpoints stopped because the version that was being deployed lacks their workload. */
    Optional<FoundCause> ofRemoval(Failure failure, List<Hop> path) {
        for (var hop : path) {
            var empty = hop.empty(facts).and(Spans.of(failure.from() - Facts.BLUR, failure.to()));
            var began = empty.start();
            var removed = facts.workloads.stream()
                    .filter(workload -> workload.pods().stream()
                            .anyMatch(pod -> Math.abs(pod.stopped() - began) < Spans.SECOND
                                    && hop.routedTo(pod).touches(began - Spans.SECOND, began)))
                    .filter(workload -> facts.changes.stream()
                            .anyMatch(change -> change.path().isEmpty()
                                    && change.title().equals(workload.title())
                                    && (began < facts.rollback ? change.after() : change.before()).isEmpty()))
                    .findFirst();
            if (removed.isPresent() && failure.isMostlyIn(empty)) {
                return Optional.of(FoundCause.of(
                                "workload-pruned",
                                removed.get(),
                                (began < facts.rollback ? "The upgrade" : "The rollback") + " deleted "
                                        + removed.get().title() + ", which its version lacks, while Service "
                                        + hop.service() + " had no other Ready pod.")
                        .advising("Keep the workload's name. Or first release both workloads behind the Service,"
                                + " and remove the old one in the next release."));
            }
        }
        return Optional.empty();
    }

    /** For a Service that had no endpoints although the running pods were Ready, and no new one was yet. */
    Optional<FoundCause> ofService(Hop hop, PodSet workload) {
        return facts.changes.stream()
                .filter(change -> hop.manifest(facts).equals(Optional.of(change.object()))
                        && (change.path().contains("selector") || change.path().contains("targetPort")))
                .findFirst()
                .map(change -> new Explanation.Cause(
                        "service-drops-running-pods",
                        "After the change of " + change.name()
                                + ", the Service no longer routed to the running pods of " + workload.title() + ".",
                        Optional.of(change.place().place())))
                // It names no setting to restore, because the new pods need the new value.
                .map(cause -> new FoundCause(cause, Optional.empty(), List.of(workload), Optional.empty())
                        .advising("First release pods that have both the old and the new label or port name."
                                + " Change the Service in the next release."));
    }

    /** An upgrade or a rollback that did not complete. */
    Optional<FoundCause> ofStuck(RunEvent.FaultStuck stuck) {
        if (stuck.at() < facts.rollback) {
            return refusedField(stuck);
        }
        return PodVersions.of(facts).stream()
                .filter(versions -> !versions.failing(versions.restored(), Spans.of(facts.rollback, stuck.at()))
                        .isEmpty())
                .findFirst()
                .map(versions -> rollbackFails(versions.workload()));
    }

    /** The API server's answer names the object and the field, or only {@code spec} for a StatefulSet. */
    private Optional<FoundCause> refusedField(RunEvent.FaultStuck stuck) {
        var said = stuck.what();
        return facts.changes.stream()
                .filter(change -> change.path().size() > 1
                        && said.contains('"' + KubeObjects.name(change.object()) + '"')
                        && said.contains(KubeObjects.kind(change.object())))
                .filter(change ->
                        said.contains(change.path().get(0) + "." + change.path().get(1) + ":")
                                || (said.contains("updates to statefulset spec")
                                        && !said.contains("'" + change.path().get(1) + "'")))
                .filter(any -> said.contains("immutable") || said.contains("Forbidden"))
                .findFirst()
                .map(change -> FoundCause.of(
                                "immutable-field",
                                List.of(),
                                Optional.of(change.place()),
                                "Kubernetes cannot change " + change.path().get(0) + "."
                                        + change.path().get(1) + " of " + change.title() + " in place.")
                        .advising("Keep that field as it is, or give the object a new name."));
    }

    /**
     * Lets a cause start from what changed: a changed setting that it rests on is restored.
     *
     * @param lasting whether the defect stayed for as long as the new version did, which no restart explains
     */
    Optional<FoundCause> completed(Optional<FoundCause> found, boolean lasting) {
        var sole = Optional.of(facts.changes)
                .filter(all -> lasting && all.size() == 1 && !facts.changesMore())
                .map(all -> all.get(0))
                .filter(change -> !change.isImage());
        if (found.isEmpty()) {
            return sole.map(change -> FoundCause.of(
                            "changed-setting",
                            List.of(),
                            Optional.of(change.place()),
                            "The new version differs only in " + change.name() + ".")
                    .fixedBy(restoring(change)));
        }
        var blamed = facts.changes.stream()
                .filter(change -> !change.path().isEmpty()
                        && (found.get().setting().filter(change::includes).isPresent()
                                || found.get().fix().stream()
                                        .flatMap(fix -> fix.patches().stream())
                                        .anyMatch(change::overlaps)))
                .toList();
        var restored = blamed.size() == 1 && !blamed.get(0).isImage() ? Optional.of(blamed.get(0)) : sole;
        return restored.map(change -> found.get().fixedBy(restoring(change))).or(() -> found);
    }

    /**
     * The value that production runs is safe, so no guard checks it. A patch is stored, so it has no secret. That of an experiment's
     * change must fit the deployed manifests too.
     */
    private Explanation.Fix restoring(ChangedSetting change) {
        var text = (change.before().isEmpty() ? "Remove " : "Restore ")
                + change.name()
                + change.before()
                        .flatMap(Yaml::textAt)
                        .filter(value -> change.mayShowEarlier() && !value.contains("\n"))
                        .map(value -> ": " + value)
                        .orElse(".");
        var fits = facts.history.isUpgrade()
                || (change.before().isPresent() && !change.pointer().endsWith("/-"));
        return new Explanation.Fix(
                text,
                change.path().isEmpty() || !change.mayShowEarlier() || !fits
                        ? List.of()
                        : List.of(new Fixes(facts).restoring(change)));
    }

    /** The changes of the involved workloads come first. */
    Optional<Explanation.VersionEvidence> evidence(List<PodSet> involved, Spans period) {
        var lines = facts.changes.stream()
                .sorted(Comparator.comparing(change -> involved.stream().noneMatch(change::isOf)))
                .map(change -> new Explanation.ChangeLine(
                        change.text(),
                        Optional.of(change.place().place())
                                .filter(any -> !change.path().isEmpty()
                                        || change.after().isPresent())))
                .collect(Collectors.toCollection(ArrayList::new));
        if (lines.size() > LISTED + 1) {
            var more = lines.size() - LISTED;
            lines.subList(LISTED, lines.size()).clear();
            lines.add(new Explanation.ChangeLine("and " + more + " more settings", Optional.empty()));
        }
        if (facts.changesMore()) {
            lines.add(new Explanation.ChangeLine("the upgrade runs hooks or commands", Optional.empty()));
        }
        var failed = PodVersions.of(facts).stream()
                .flatMap(versions -> versions.evidence(period).stream())
                .toList();
        return Optional.of(new Explanation.VersionEvidence(lines, failed))
                .filter(any -> facts.isChange() && !(lines.isEmpty() && failed.isEmpty()));
    }
}
