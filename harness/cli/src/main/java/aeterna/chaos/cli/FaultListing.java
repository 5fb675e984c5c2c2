package aeterna.chaos.cli;

import aeterna.chaos.aeterna.plan.AeternaPlan;
import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.custom.deploy.LocalBuilds;
import aeterna.chaos.custom.plan.CustomFaults;
import aeterna.chaos.custom.plan.DeclaredLogins;
import aeterna.chaos.extension.Key;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.model.Topology;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.plan.AimedFault;
import aeterna.chaos.plan.FaultObstacles;
import aeterna.chaos.plan.FaultSelection;
import aeterna.chaos.plan.FlavourChoice;
import aeterna.chaos.plan.StackFaults;
import aeterna.chaos.session.CustomRequest;
import aeterna.chaos.session.ExistingCluster;
import aeterna.chaos.session.ExperimentsRequest;
import aeterna.chaos.session.Harness;
import aeterna.chaos.session.StackRequest;
import aeterna.chaos.session.Stacks;
import aeterna.chaos.session.TestbedDefaults;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stackfile.ExperimentsFile;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.time.DurationText;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Prints the faults for {@code ./chaos list}. For a custom stack, each line is a fault's name or a comment that begins with #. */
final class FaultListing {
    private final CliContext cliContext;
    private final PrintStream out;

    FaultListing(CliContext cliContext) {
        this.cliContext = cliContext;
        out = cliContext.out();
    }

    void catalogue() {
        for (var fault : FaultCatalog.load().all()) {
            var parameters = fault.parameters().stream()
                    .map(key -> key.name()
                            + (key.isRequired()
                                    ? " (required)"
                                    : key.defaultText().map(text -> "=" + text).orElse("")))
                    .toList();
            out.printf("%-22s %s%n", fault.name(), Key.plainText(fault.description()));
            out.printf("%-22s parameters: %s%n", "", parameters.isEmpty() ? "none" : String.join(", ", parameters));
            out.printf("%-22s target: %s%n", "", fault.targets().inWords());
            out.printf("%-22s witness: %s%n", "", fault.witness());
        }
        out.println();
        out.println(
                "./chaos run --faults NAME…  injects the named faults, or the standard ones. Add --stack FILE for a custom"
                        + " stack.");
    }

    /** The usual duration of each fault's experiment on the built-in stack, by name. */
    Map<String, Duration> durations() {
        var faults = harness().plan(FlavourChoice.none(), Optional.empty()).faults();
        var profile = Profile.read(cliContext.home().resolve("stack"), AeternaPlan.PROFILE);
        return faults.durations(new FaultSelection(List.of(), true).planned(faults, topology(profile)));
    }

    /** The experiments of a file, once it is known to be valid for the built-in stack. */
    void ofBuiltInStack(ExperimentsFile file) {
        var profile = Profile.read(cliContext.home().resolve("stack"), AeternaPlan.PROFILE);
        var request = new StackRequest(
                        profile, FlavourChoice.none(), DurationText.parse(StackRequest.STEADY_WITHIN), false)
                .running(new ExperimentsRequest(file, List.of()));
        harness().plan(request).faults().declared().forEach(fault -> out.println(fault.name()));
    }

    /** @param all whether to add the faults that run only on request, and those that the stack has no target for */
    void ofCustomStack(StackFile file, boolean all) {
        var topology = topology(OwnStack.profile(file));
        var images = cliContext.images(ImageMode.AUTO);
        var builds = new LocalBuilds(images, ImageMode.AUTO, Stacks.localBuilds(cliContext.home()));
        var manifests = CustomManifests.of(file, cliContext.programs(), builds);
        DeclaredLogins.require(file, manifests);
        var faults = new CustomFaults(file, manifests, false);
        if (file.source().isEmpty()) {
            out.println("# The faults for single workloads, such as kill-pod-abruptly[NAME], depend on the cluster."
                    + " Add --context to list them.");
        }
        var aimed = faults.planned(topology).orElseGet(() -> faults.withoutWorkloads(topology));
        aimed.stream()
                .filter(fault -> all ? !fault.onlyByName() : fault.byDefault())
                .forEach(fault -> out.println(fault.name()));
        var byDefault = aimed.stream().filter(AimedFault::byDefault).toList();
        var time = byDefault.stream().map(faults::expectedTime).reduce(Duration.ZERO, Duration::plus);
        var turns = file.experiments().stream().anyMatch(spec -> spec.inTurn().isPresent());
        out.println("# A run without names takes about " + DurationText.roughly(time) + " after the deployment"
                + (turns ? ", and longer for each further turn of pick: each." : "."));
        if (all || file.experiments().isEmpty()) {
            aimed.stream()
                    .filter(AimedFault::onlyByName)
                    .forEach(fault -> out.println("# available by name: " + fault.name()));
        }
        if (all) {
            othersThan(
                    faults,
                    file.source().isEmpty()
                            ? FaultObstacles.withoutDefaults()
                            : FaultObstacles.ON_TESTBED.ofOtherKinds(aimed, topology));
        }
    }

    /** Prints the available faults first, and then the reason for each of the others. */
    void inExistingCluster(ExistingCluster cluster, CustomRequest stack) {
        var faults = harness().plan(FlavourChoice.none(), Optional.of(stack)).faults();
        try (var testbed = cluster.find(stack)) {
            var aimed = faults.on(testbed);
            var obstacles = new FaultObstacles(testbed.capabilities());
            aimed.stream().filter(fault -> obstacles.of(fault).isEmpty()).forEach(fault -> out.println(fault.name()));
            aimed.forEach(fault -> obstacles.of(fault).ifPresent(reason -> unavailable(fault.name(), reason)));
            othersThan(faults, obstacles.ofOtherKinds(aimed, testbed.topology()));
        }
    }

    /** An experiment may have the name of a fault that is otherwise unavailable. */
    private void othersThan(StackFaults faults, Map<String, String> reasons) {
        var declared = FaultSelection.namesOf(faults.declared());
        reasons.forEach((name, reason) -> {
            if (!declared.contains(name)) {
                unavailable(name, reason);
            }
        });
    }

    private Harness harness() {
        return new Harness(cliContext.home(), TestbedDefaults.NAME, cliContext.programs(), cliContext.environment());
    }

    private Topology topology(Profile profile) {
        return TestbedDefaults.request(cliContext.home(), profile, TestbedDefaults.NAME, "", "", remark -> {})
                .topology();
    }

    private void unavailable(String name, String reason) {
        out.printf("# not available: %-36s %s%n", name, reason);
    }
}
