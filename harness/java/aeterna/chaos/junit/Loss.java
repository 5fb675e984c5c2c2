package aeterna.chaos.junit;

import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.FaultKind;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.OneShotFault;
import aeterna.chaos.fault.Targets;
import aeterna.chaos.model.Nearest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Target;
import aeterna.chaos.own.LeaderSpec;
import aeterna.chaos.own.OwnManifests;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.own.StackFile;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.wiring.OwnRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Something that is taken from a stack of one's own while its clients work.
 *
 * @param name as in commands and reports: a kind of fault, and whom it hits where there are several
 * @param fault what is done to whom it hits
 * @param whom the pods, the node or the zone that it hits
 */
public record Loss(String name, Function<Target, Fault> fault, BiFunction<OwnStack, Targets, Target> whom) {
    /** How long one usually takes. */
    static final Duration USUALLY = Duration.ofSeconds(75);

    /** A node that is silent for less is not missed yet by Kubernetes. */
    private static final Duration HELD = Duration.ofSeconds(30);

    private Loss(String name, FaultKind kind, BiFunction<OwnStack, Targets, Target> whom) {
        this(name, on(kind), whom);
    }

    /** A fault of that kind, which takes of its aims what it is about. */
    static Function<Target, Fault> on(FaultKind kind) {
        return all -> kind.on(new FaultKind.Aims(all, all, all, all, all, "", "", ""));
    }

    /**
     * All that a stack can lose.
     *
     * @param controllers its Deployments and StatefulSets
     * @param deployments the first of them alone
     */
    public static List<Loss> of(List<String> controllers, List<String> deployments, StackFile file) {
        var losses = new ArrayList<Loss>();
        for (var controller : controllers) {
            for (var kind : List.of(FaultKind.KILL_POD_ABRUPTLY, FaultKind.KILL_POD_GRACEFULLY)) {
                losses.add(new Loss(kind + "[" + controller + "]", kind, (stack, targets) -> stack.podOf(controller)));
            }
        }
        deployments.forEach(name -> losses.add(
                new Loss("roll-out[" + name + "]", FaultKind::rollOut, (stack, targets) -> stack.podOf(name))));
        file.leaders().stream().map(LeaderSpec::name).forEach(group -> {
            losses.add(new Loss(
                    "kill-leader[" + group + "]",
                    FaultKind.KILL_POD_ABRUPTLY,
                    (stack, targets) -> stack.leader(group)));
            losses.add(new Loss(
                    "freeze-leaders-node[" + group + "]",
                    FaultKind.FREEZE_NODE,
                    (stack, targets) -> targets.nodeOf(stack.leader(group))));
        });
        losses.add(new Loss("evict-node", FaultKind::evictNode, (stack, targets) -> targets.nodeOf(stack.anyPod())));
        for (var kind : List.of(
                FaultKind.DRAIN_NODE, FaultKind.POWER_OFF_NODE, FaultKind.FREEZE_NODE, FaultKind.ISOLATE_NODE)) {
            losses.add(new Loss(kind.toString(), kind, (stack, targets) -> targets.nodeOf(stack.anyPod())));
        }
        for (var kind : List.of(FaultKind.POWER_OFF_ZONE, FaultKind.CONTROL_PLANE_OUTAGE)) {
            losses.add(new Loss(kind.toString(), kind, (stack, targets) -> targets.zoneOf(stack.anyPod())));
        }
        return losses;
    }

    /** All that it can lose in a cluster that is not the harness's own, where Chaos Mesh stands in for power over machines. */
    public static List<Loss> there(List<String> controllers, List<String> deployments, StackFile file) {
        var losses = new ArrayList<>(of(controllers, deployments, file));
        for (var name : controllers) {
            BiFunction<OwnStack, Targets, Target> pod = (stack, targets) -> stack.podOf(name);
            losses.add(new Loss("isolate-pod[" + name + "]", FaultKind::isolatePod, pod));
            losses.add(new Loss(FaultKind.LATENCY + "[" + name + "]", FaultKind::latePod, pod));
            losses.add(new Loss("loss[" + name + "]", FaultKind::lossyPod, pod));
        }
        return losses;
    }

    /** Those that are called so, or are of that kind; all of them when there are no names. */
    public static List<Loss> named(List<String> names, List<Loss> all) {
        if (names.isEmpty()) {
            return all;
        }
        return names.stream()
                .flatMap(name -> {
                    var found = all.stream()
                            .filter(loss ->
                                    loss.name().equals(name) || loss.group().equals(name))
                            .toList();
                    if (found.isEmpty()) {
                        throw new Problem("the stack cannot lose '" + name + "'", Nearest.remedy(name, names(all)));
                    }
                    return found.stream();
                })
                .distinct()
                .toList();
    }

    /** By what they can be named: their own names, and those of their kinds. */
    static Set<String> names(List<Loss> all) {
        var names = new TreeSet<String>();
        all.forEach(loss -> names.addAll(List.of(loss.name(), loss.group())));
        return names;
    }

    /**
     * Refuses names that a stack cannot lose, in a command and in its file, before a testbed is made for it.
     *
     * @param manifests those that it is deployed from
     */
    public static void demandKnown(OwnRequest request, OwnManifests manifests) {
        var file = request.file();
        var all = of(manifests.controllers(), manifests.deployments(), file);
        file.demandExpectedAmong(names(there(manifests.controllers(), manifests.deployments(), file)));
        named(request.losses(), all);
    }

    /** What it is called with all of its kind. */
    String group() {
        return name.replaceFirst("\\[.*", "");
    }

    /** The experiment: the promises of the stack's file, under the clients that it names. */
    Experiment from(OwnStack stack, Targets targets) {
        var file = stack.file();
        var experiment = Experiment.that(file.name() + " keeps its promises: " + name)
                .steadyWhen(stack.everythingReady())
                .under(stack.clients())
                .abortUnless(stack.demandedOfClients())
                .promise(file.allPromises().toArray(Promise[]::new))
                .waive(file.objectives().waived().toArray(String[]::new))
                .judgedBy(file.objectives().judging())
                .patience(file.objectives().timeout());
        var lost = fault.apply(whom.apply(stack, targets));
        return lost instanceof HeldFault held
                ? experiment.inject(held.untilServed(HELD))
                : experiment.inject((OneShotFault) lost);
    }
}
