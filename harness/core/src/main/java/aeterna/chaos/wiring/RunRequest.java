package aeterna.chaos.wiring;

import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Problem;
import aeterna.chaos.plan.FaultSelection;
import aeterna.chaos.plan.StackPlan;
import aeterna.chaos.plan.UpgradePlan;
import aeterna.chaos.process.Programs;
import aeterna.chaos.release.UnpairedExperiments;
import aeterna.chaos.release.UpgradeMode;
import aeterna.chaos.release.UpgradeScope;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.session.CustomRequest;
import aeterna.chaos.session.ExperimentsRequest;
import aeterna.chaos.session.Harness;
import aeterna.chaos.session.StackRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * All settings of a run. They come from the options of {@code ./chaos run}, from {@code -Dchaos.…} properties, or from a program.
 *
 * @param home the project directory
 * @param images where images come from
 * @param faults the kinds that {@code EveryFault} injects into the built-in stack. For a custom stack that names no faults, any entry
 *     selects all faults instead of the default ones
 * @param planned how long each of the scenarios usually takes; empty when that is not known
 * @param shard the part of the selection to carry out; empty for all of it
 * @param commandOptions the options of the command line that suggested commands take over
 */
public record RunRequest(
        Path home,
        TestbedRequest testbed,
        ImageMode images,
        StackRequest stack,
        TrialRequest trials,
        ReportRequest report,
        List<String> faults,
        List<Duration> planned,
        Optional<ShardRequest> shard,
        List<String> commandOptions) {
    public RunRequest {
        commandOptions = List.copyOf(commandOptions);
        faults = List.copyOf(faults);
        planned = List.copyOf(planned);
        if (trials.ratePercent() != ExperimentConditions.FULL_RATE
                && stack.own().isPresent()) {
            throw new Problem(
                    "--rate is for the built-in stack, and cannot be used with --stack",
                    "Set 'every' for the clients in the stack file.");
        }
        var selected = stack.own().map(CustomRequest::faults).orElse(List.of());
        if (selected.contains(UpgradePlan.NAME)) {
            requireUpgrade(trials, shard.isPresent() && selected.size() == 1);
        }
        if (trials.tryFix()) {
            requirePatchable(stack, trials);
        }
    }

    /** A request without shards. */
    public RunRequest(
            Path home,
            TestbedRequest testbed,
            ImageMode images,
            StackRequest stack,
            TrialRequest trials,
            ReportRequest report,
            List<String> faults,
            List<Duration> planned) {
        this(home, testbed, images, stack, trials, report, faults, planned, Optional.empty(), List.of());
    }

    public RunRequest in(ShardRequest part) {
        var own = planned.isEmpty() ? planned : part.planned();
        return new RunRequest(
                home, testbed, images, stack, trials, report, faults, own, Optional.of(part), commandOptions);
    }

    /** A copy that knows the options of its command line. */
    public RunRequest selectedBy(List<String> options) {
        return new RunRequest(home, testbed, images, stack, trials, report, faults, planned, shard, options);
    }

    private static void requireUpgrade(TrialRequest trials, boolean aloneInShards) {
        if (trials.against()
                .filter(reference -> reference.upgrade() != UpgradeMode.OFF)
                .isEmpty()) {
            throw new Problem(
                    UpgradePlan.NAME + " needs a version to upgrade from", "Add --against REF, without --upgrade off.");
        }
        if (trials.dryRun() || aloneInShards) {
            throw new Problem(
                    UpgradePlan.NAME + " has no targets to preview, and cannot be split into shards",
                    "Omit --dry-run and --shard.");
        }
    }

    private static void requirePatchable(StackRequest stack, TrialRequest trials) {
        if (stack.own().flatMap(CustomRequest::existingCluster).isPresent()) {
            throw new Problem(
                    "--try-fix replaces the stack and its data, so it cannot be used with --context",
                    "Omit --try-fix, or run a stack file with 'deploy' on a testbed.");
        }
        if (stack.own().isEmpty()) {
            throw new Problem(
                    "--try-fix patches the manifests of a custom stack",
                    "Specify --stack FILE. To compare settings of the built-in stack, use --profile.");
        }
        if (stack.own().get().file().source().isEmpty()) {
            throw new Problem(
                    "--try-fix patches the manifests under 'deploy', and the stack file has none",
                    "Add 'deploy' to the stack file, or omit --try-fix.");
        }
        if (trials.dryRun()) {
            throw new Problem("a dry run has no BROKEN result for --try-fix to repeat", "Omit --dry-run or --try-fix.");
        }
    }

    public Harness harness(Programs programs, Map<String, String> environment) {
        return new Harness(home, testbed.name(), trials.dryRun() ? ImageMode.NO_PULL : images, programs, environment);
    }

    /** The selected experiments that only one version has. Java scenarios are the same code for both. */
    public UnpairedExperiments unpaired(StackPlan release, StackPlan reference) {
        return planned.isEmpty()
                ? UnpairedExperiments.of(faultSelection(), testbed.topology(), release, reference)
                : new UnpairedExperiments(Set.of(), Set.of());
    }

    UpgradeScope upgradeScope(RunDirectory folder, StackPlan plan, Set<String> scenarios, List<History> earlier) {
        var own = new HashSet<>(scenarios);
        shard.ifPresent(part -> own.removeIf(part::excludes));
        var ofStackFile = stack.own().isPresent() && planned.isEmpty();
        return new UpgradeScope(
                folder,
                trials.usesRounds(),
                ofStackFile,
                shard.map(part -> part.shard().index()),
                own,
                ofStackFile ? faultSelection().leftOut(plan.faults(), testbed.topology()) : List.of(),
                earlier);
    }

    /** The faults that {@code EveryFault} injects. */
    public FaultSelection faultSelection() {
        var names = stack.own()
                .map(CustomRequest::faults)
                .or(() -> stack.experiments().map(ExperimentsRequest::names))
                .orElse(faults);
        return new FaultSelection(names, !faults.isEmpty());
    }

    /** A copy that deploys only those components and their dependencies, if the stack can be deployed in part. */
    public RunRequest using(Collection<String> components, StackPlan plan) {
        var profile = stack.profile().without(plan.unusedComponents(stack.profile(), components));
        return new RunRequest(
                home, testbed, images, stack.with(profile), trials, report, faults, planned, shard, commandOptions);
    }
}
