package aeterna.chaos.draft;

import aeterna.chaos.custom.plan.ExperimentTime;
import aeterna.chaos.manifest.ManifestModel;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.testbed.NodeTimers;
import aeterna.chaos.plan.DeclaredExperiments;
import aeterna.chaos.time.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.lang3.compare.ComparableUtils;

/** The first experiments of a draft, and the time limits that a sound stack can keep in them. */
final class DraftExperiments {
    private static final Duration BUDGET = Duration.ofMinutes(10);
    private static final Duration USUAL_LIMIT = Duration.ofSeconds(30);

    /** Shows that an outage outlasts the usual limit, without waiting for a recovery that cannot happen. */
    private static final Duration SHORT_FAULT = Duration.ofSeconds(45);

    /** For a node's boot, a database's crash recovery and its callers' reconnects. */
    private static final Duration BOOT = Duration.ofSeconds(60);

    /** Waits end after five minutes unless the file sets a timeout. */
    private static final Duration WITHOUT_TIMEOUT = Duration.ofMinutes(4);

    private final List<DraftTarget> targets;
    private final boolean testbed;
    private final DraftLimits limits;
    private final DraftLimits stockLimits;
    private final Duration limit;
    private final List<String> lines = new ArrayList<>();
    private final DraftNames names;
    private final Set<String> taken = new HashSet<>();
    private Duration total = Duration.ZERO;

    /**
     * Chooses the experiments.
     *
     * @param databases those that an application among the targets may call
     * @param testbed false for an existing cluster, which allows few faults
     * @param timers those of a testbed whose stack file names none
     */
    DraftExperiments(
            List<DraftTarget> targets,
            List<DraftTarget> databases,
            ManifestModel stack,
            DraftNames names,
            boolean testbed,
            NodeTimers timers) {
        this.targets = targets;
        this.names = names;
        this.testbed = testbed;
        limits = new DraftLimits(stack, timers);
        stockLimits = new DraftLimits(stack, new NodeTimers("stock", Map.of(), Map.of(), Map.of()));
        limit = longest(limits);
        if (!testbed) {
            targets.stream().filter(target -> !target.is("DaemonSet")).forEach(this::podKill);
        } else if (!targets.isEmpty()) {
            choose(databases);
        }
    }

    /** A node can have pods of any target, so the slowest one decides. */
    private Duration longest(DraftLimits under) {
        var modes = testbed ? List.of(FailureMode.ABRUPT, FailureMode.SILENT) : List.of(FailureMode.ABRUPT);
        return targets.stream()
                .flatMap(target -> modes.stream().flatMap(mode -> under.after(mode, target).stream()))
                .reduce(USUAL_LIMIT, ComparableUtils::max);
    }

    private void choose(List<DraftTarget> databases) {
        var first = targets.get(0);
        var others = targets.subList(1, targets.size());
        podKill(first);
        nodeFailure(first);
        databases.stream().findFirst().ifPresent(this::inFlight);

        targets.stream()
                .filter(target -> target.is("Deployment") && target.keys().startsWith("workload"))
                .findFirst()
                .ifPresent(target -> add("rollout", "roll-out", target, Hold.oneShot(), limit, List.of()));
        others.forEach(this::podKill);
        others.forEach(this::nodeFailure);
        // For a pod that cannot move, these would only repeat the node failure's result.
        if (targets.stream().noneMatch(this::isStuck)) {
            // A drain leaves the pods of a DaemonSet alone.
            if (!first.is("DaemonSet")) {
                add("drain", "drain-node", first, DeclaredExperiments.USUAL_HOLD, limit, List.of());
            }
            add("zone-failure", "power-off-zone", first, DeclaredExperiments.USUAL_HOLD, limit, List.of());
        }
    }

    private boolean isStuck(DraftTarget target) {
        return limits.after(FailureMode.SILENT, target).isEmpty();
    }

    private void podKill(DraftTarget target) {
        var notes = target.single()
                ? List.of("Only one pod serves " + target.name() + ", so the limit allows for its restart.")
                : List.<String>of();
        var fault = testbed ? "kill-pod-abruptly" : "kill-pod-gracefully";
        var own = limits.after(FailureMode.ABRUPT, target).orElse(limit);
        add("pod-kill", fault, target, Hold.oneShot(), own, notes);
    }

    private void nodeFailure(DraftTarget target) {
        if (isStuck(target)) {
            var notes = List.of(
                    target.single()
                            ? "Expect BROKEN: only one pod serves " + target.name()
                                    + ", and it cannot leave a failed node."
                            : "Expect BROKEN: a ReadWriteOnce claim keeps all pods of " + target.name()
                                    + " on one node.",
                    "If that is acceptable, promise recoveryAfterHealing instead of recoveryTime.");
            add("node-failure", "power-off-node", target, Hold.holdFor(SHORT_FAULT), USUAL_LIMIT, notes);
            return;
        }
        var notes = new ArrayList<String>();
        var stuck =
                targets.stream().filter(this::isStuck).map(DraftTarget::name).toList();
        if (!stuck.isEmpty()) {
            notes.add("Expect BROKEN if that node also has the only pod of " + Words.first(3, stuck) + ".");
        }
        add("node-failure", "power-off-node", target, DeclaredExperiments.USUAL_HOLD, limit, notes);
    }

    private void inFlight(DraftTarget database) {
        var notes =
                List.of("Finds connection pools that hang. It needs a client whose requests make the application query "
                        + database.name() + ".");
        var fault = "power-off-node: {" + database.keys() + ", inFlight: true}";
        var failover = limits.after(FailureMode.SILENT, database);
        var hold = failover.isPresent() ? DeclaredExperiments.USUAL_HOLD : Hold.holdFor(USUAL_LIMIT);
        var own = ComparableUtils.max(limit, failover.orElse(BOOT.plus(DraftLimits.probeDelay(database))));
        total = total.plus(ExperimentTime.of(hold, own, JudgeSettings.DEFAULT));
        write("in-flight", fault, database, hold, notes);
        lines.add("    promises: {" + (failover.isPresent() ? "recoveryTime" : "recoveryAfterHealing") + ": "
                + text(own) + "}");
    }

    /** The first two are added whatever they take. */
    private void add(String kind, String fault, DraftTarget target, Hold hold, Duration own, List<String> notes) {
        var time = ExperimentTime.of(hold, own, JudgeSettings.DEFAULT);
        if (taken.size() >= 2 && total.plus(time).compareTo(BUDGET) > 0) {
            return;
        }
        total = total.plus(time);
        write(kind, fault + ": {" + target.keys() + "}", target, hold, notes);
        if (!own.equals(limit)) {
            lines.add("    promises: {recoveryTime: " + text(own) + "}");
        }
    }

    private void write(String kind, String fault, DraftTarget target, Hold hold, List<String> notes) {
        notes.forEach(note -> lines.add("  # " + note));
        lines.add("  " + names.unique(kind + "-", target.name(), taken) + ":");
        lines.add("    fault: {" + fault + (hold.kind() == Hold.Kind.FIXED ? ", duration: " + text(hold.minimum()) : "")
                + "}");
    }

    private static String text(Duration time) {
        var seconds = time.toSeconds();
        return seconds > 60 && seconds % 60 == 0 ? time.toMinutes() + "m" : seconds + "s";
    }

    /** The file's {@code recoveryTime}. It fits every fault, so that the default faults can be run by name. */
    String recoveryTime() {
        return text(limit);
    }

    /** The file's {@code redundancyTime}. It counts from the fault's removal, so only the pods' start matters. */
    String redundancyTime() {
        var probes = targets.stream()
                .mapToLong(target -> DraftLimits.probeDelay(target).toMinutes())
                .max()
                .orElse(0);
        return (3 + probes) + "m";
    }

    /** The comments about node timers. Stock timers would replace a running default testbed, and make each node fault take minutes. */
    List<String> timers() {
        var stock = longest(stockLimits);
        return List.of(
                "# The testbed has tuned node timers, and results say so. Managed clusters take about 50s to notice a failed node.",
                "# To test with their timers, enable the next line"
                        + (stock.equals(limit) ? "" : " and set recoveryTime to " + text(stock))
                        + (stock.compareTo(WITHOUT_TIMEOUT) > 0
                                ? " and observation.timeout to " + (stock.toMinutes() + 3) + "m."
                                : "."),
                "# nodeTimers: stock");
    }

    /** The {@code experiments} section; nothing if there is no target, so that the default faults run. */
    List<String> section() {
        return lines.isEmpty()
                ? List.of()
                : Stream.concat(
                                Stream.of(
                                        "# These take about " + DurationText.roughly(total)
                                                + ". For more: ./chaos list faults --stack FILE",
                                        "experiments:"),
                                lines.stream())
                        .toList();
    }
}
