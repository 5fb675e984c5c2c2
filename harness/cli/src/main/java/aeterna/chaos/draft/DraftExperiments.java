package aeterna.chaos.draft;

import aeterna.chaos.plan.UpgradePlan;
import aeterna.chaos.time.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Chooses the experiments of a draft: those with the highest risk that fit into ten minutes, and those that the gate needs. */
final class DraftExperiments {

    private static final Duration BUDGET = Duration.ofMinutes(10);

    private final DraftFaults faults;

    /** By event and target, the most important first. */
    private final Map<List<?>, DraftExperiment> wanted = new LinkedHashMap<>();

    private final List<DraftExperiment> chosen = new ArrayList<>();
    private final List<DraftExperiment> leftOut = new ArrayList<>();
    private Duration total = Duration.ZERO;

    private DraftExperiments(DraftFaults faults) {
        this.faults = faults;
    }

    /** An existing cluster allows few faults. */
    static DraftExperiments inExistingCluster(List<DraftTarget> targets, DraftFaults faults) {
        var experiments = new DraftExperiments(faults);
        targets.stream()
                .filter(target -> !target.is("DaemonSet"))
                .forEach(target -> experiments.want(faults.stop(target)));
        return experiments.fitted(any -> true);
    }

    /**
     * @param targets those of the clients, the entry point's first
     * @param databases those that an application among the targets may call
     * @param forErrors the experiments that show the audit's errors
     */
    static DraftExperiments onTestbed(
            List<DraftTarget> targets,
            List<DraftTarget> databases,
            List<DraftExperiment> forErrors,
            DraftFaults faults) {
        var experiments = new DraftExperiments(faults);
        if (!targets.isEmpty()) {
            experiments.wantByRisk(targets, databases, forErrors);
        }
        // For a pod that cannot move, a zone failure would only repeat the node failure's result.
        return experiments.fitted(one -> one.event() != DraftEvent.ZONE_FAILURE || !faults.anyIsStuck());
    }

    private void wantByRisk(List<DraftTarget> targets, List<DraftTarget> databases, List<DraftExperiment> forErrors) {
        var entry = targets.get(0);
        want(faults.crash(entry));
        want(faults.replacement(entry));
        // A drain leaves the pods of a DaemonSet alone.
        if (!entry.is("DaemonSet")) {
            want(faults.drain(entry));
        }
        targets.stream()
                .filter(target -> target.isStore() && !target.single() && !faults.isStuck(target))
                .forEach(store -> want(faults.crash(store)));
        forErrors.forEach(this::want);
        targets.stream().filter(DraftTarget::isStore).forEach(store -> want(faults.crash(store)));
        want(faults.nodeFailure(entry));
        databases.stream().limit(1).forEach(database -> want(faults.inFlight(database)));
        // Every target gets one experiment before any gets a second. Replacing all pods finds callers that keep old
        // addresses.
        targets.forEach(target -> want(
                target.single() || faults.isReplicated(target) ? faults.replacement(target) : faults.crash(target)));
        targets.forEach(target -> want(faults.crash(target)));
        targets.forEach(target -> want(faults.nodeFailure(target)));
        want(faults.zoneFailure(entry));
        // A rollout includes graceful kills.
        targets.forEach(target -> want(faults.replacement(target)));
    }

    private void want(DraftExperiment experiment) {
        wanted.merge(
                List.of(experiment.event(), experiment.target().keys()),
                experiment,
                (first, again) -> first.noting(again.notes()));
    }

    /** Without its rollout, the upgrade of a single pod would get the limit of its node failure. */
    private static boolean limitsAnUpgrade(DraftExperiment experiment) {
        return experiment.event() == DraftEvent.ROLLOUT && experiment.target().single();
    }

    /** The first three are chosen whatever they take. */
    private DraftExperiments fitted(Predicate<DraftExperiment> informative) {
        for (var experiment : wanted.values()) {
            var extended = total.plus(experiment.time());
            var fits = chosen.size() < 3 || extended.compareTo(BUDGET) <= 0;
            if (limitsAnUpgrade(experiment) || (fits && informative.test(experiment))) {
                chosen.add(experiment);
                total = extended;
            } else {
                leftOut.add(experiment);
            }
        }
        return this;
    }

    List<DraftExperiment> leftOut() {
        return leftOut;
    }

    /** The {@code experiments} section; nothing if there is no target, so that the default faults run. */
    List<String> section(DraftNames names, boolean upgradable) {
        if (chosen.isEmpty()) {
            return List.of();
        }
        var taken = new HashSet<String>();
        var entries = new ArrayList<String>();
        var forPullRequests = new EnumMap<DraftEvent.Tested, String>(DraftEvent.Tested.class);
        for (var one : chosen) {
            var name = names.unique(one.event().prefix(), one.target().name(), taken);
            entries.addAll(one.lines(name, faults.longest()));
            one.event().tested().ifPresent(setting -> forPullRequests.putIfAbsent(setting, name));
        }
        var lines = new ArrayList<String>();
        if (upgradable) {
            lines.add("# A pull request gets the upgrade: ./chaos run --stack FILE --against main " + UpgradePlan.NAME);
            if (!forPullRequests.isEmpty()) {
                lines.add("# If it changes probes, budgets, replicas or placement, add: "
                        + String.join(" ", forPullRequests.values()));
            }
        }
        lines.add("# These take about " + DurationText.roughly(total) + ". For more: ./chaos list faults --stack FILE");
        lines.add("experiments:");
        lines.addAll(entries);
        return lines;
    }
}
