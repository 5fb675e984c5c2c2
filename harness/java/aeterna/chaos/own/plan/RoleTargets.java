package aeterna.chaos.own.plan;

import aeterna.chaos.cluster.PodStatus;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.Targets;
import aeterna.chaos.fault.spec.TargetPick;
import aeterna.chaos.fault.spec.TargetSpec;
import aeterna.chaos.fault.spec.TargetSpec.TargetLevel;
import aeterna.chaos.fault.spec.TargetSpec.TargetRole;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Nearest;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Zone;
import aeterna.chaos.own.LeaderSpec;
import aeterna.chaos.own.OwnStack;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Finds the targets of a stack file's experiments in the deployed stack. Each call looks at the cluster again. */
record RoleTargets(OwnStack stack) {
    private Testbed testbed() {
        return stack.settings().testbed();
    }

    /** The target, which is resolved just before the injection. */
    Target of(TargetSpec spec) {
        if (spec.role().isPlace()) {
            var places = Targets.on(testbed());
            return spec.role() == TargetRole.NODE ? places.node(spec.name()) : places.zone(spec.name());
        }
        return new RoleTarget(spec, chance -> {
            var left = new ArrayList<>(candidates(spec));
            if (spec.pick().equals(TargetPick.ALL)) {
                return left;
            }
            var picked = new ArrayList<String>();
            for (int i = count(spec, left.size()); i > 0; i--) {
                picked.add(left.remove(chance.nextInt(left.size())));
            }
            return picked;
        });
    }

    /**
     * One of the candidates that there were at the beginning of the run. If an earlier experiment has replaced it, one that is new takes
     * its place, so that no other turn's candidate is hit twice.
     */
    Target turn(TargetSpec spec, List<String> original, int index) {
        return new RoleTarget(spec, chance -> {
            var now = candidates(spec);
            var gone = original.stream().filter(name -> !now.contains(name)).toList();
            var wanted = original.get(index);
            if (!gone.contains(wanted)) {
                return List.of(wanted);
            }
            var added = now.stream().filter(name -> !original.contains(name)).toList();
            if (added.isEmpty()) {
                throw new Problem(
                        wanted + " is no longer " + spec.inWords() + ", and nothing has taken its place",
                        "Run the experiment again.");
            }
            return List.of(added.get(gone.indexOf(wanted) % added.size()));
        });
    }

    /** How many candidates one injection hits; throws a {@link Problem} if there are too few. */
    static int count(TargetSpec spec, int candidates) {
        var count = spec.pick().of(candidates);
        if (count < 1 || count > candidates) {
            throw new Problem(
                    "cannot pick " + spec.inWords() + ": there are " + candidates,
                    "Check that the pods are Ready, add replicas, or change 'pick'.");
        }
        return count;
    }

    /** The names of the pods, nodes or zones to pick from, sorted. Node faults never target the control plane. */
    List<String> candidates(TargetSpec spec) {
        var pods = pods(spec).stream();
        var names = spec.level() == TargetLevel.POD
                ? pods.map(PodStatus::id)
                : pods.map(pod -> testbed().topology().node(pod.node()))
                        .filter(node -> node.role() == Node.NodeRole.WORKER)
                        .flatMap(node -> spec.level() == TargetLevel.NODE
                                ? Stream.of(node.name())
                                : node.zone().map(Zone::name).stream());
        return names.distinct().sorted().toList();
    }

    /** The Ready pods that have the role. */
    List<PodStatus> pods(TargetSpec spec) {
        var namespace = spec.namespace().orElse(stack.namespace());
        return switch (spec.role()) {
            case WORKLOAD ->
                ready(namespace, Map.of()).stream()
                        .filter(pod -> pod.controller().equals(spec.name()))
                        .toList();
            case LABEL -> ready(namespace, LeaderSpec.labels(spec.name()));
            case SERVICE -> ready(namespace, selector(namespace, spec.name()));
            case LEADER, FOLLOWERS, MEMBERS -> ofGroup(spec);
            case NODE, ZONE -> List.of();
        };
    }

    private List<PodStatus> ofGroup(TargetSpec spec) {
        var leading = stack.leader(spec.name()).resolve(new SplittableRandom(0)).pods();
        var all = ready(stack.namespace(), Map.of());
        var leader = all.stream()
                .filter(pod -> leading.contains(pod.id()))
                .findFirst()
                .orElseThrow(() -> new Problem(
                        "the leader of " + spec.name() + " is no longer Ready",
                        "Run the experiment again when the stack is steady."));
        var labels = stack.file().leaders().stream()
                .filter(group -> group.name().equals(spec.name()))
                .findFirst()
                .flatMap(LeaderSpec::members)
                .map(LeaderSpec::labels);
        return all.stream()
                .filter(pod -> pod.equals(leader)
                        ? spec.role() != TargetRole.FOLLOWERS
                        : spec.role() != TargetRole.LEADER
                                && labels.map(wanted -> pod.labels().entrySet().containsAll(wanted.entrySet()))
                                        .orElseGet(() -> !leader.owner().isEmpty()
                                                && pod.controller().equals(leader.controller())))
                .toList();
    }

    private Map<String, String> selector(String namespace, String service) {
        var selector = testbed()
                .cluster()
                .manifest("v1", "Service", namespace, service)
                .orElseThrow(() -> new Problem(
                        "the Service '" + service + "' does not exist in the namespace " + namespace,
                        "Check its name, or set 'namespace'."))
                .textsAt("spec", "selector");
        if (selector.isEmpty()) {
            throw new Problem(
                    "the Service '" + service + "' has no selector",
                    "Name its pods by workload or label. A dependency outside the cluster cannot be a target.");
        }
        return selector;
    }

    private List<PodStatus> ready(String namespace, Map<String, String> labels) {
        return testbed().cluster().pods(namespace, labels).stream()
                .filter(pod -> pod.ready() && !pod.terminating())
                .sorted(Comparator.comparing(PodStatus::name))
                .toList();
    }

    /** Throws a {@link Problem} if the target cannot be resolved now. */
    void demandPresent(TargetSpec spec) {
        if (spec.role().isPlace()) {
            of(spec).resolve(new SplittableRandom(0));
            return;
        }
        var pods = pods(spec);
        if (pods.isEmpty()) {
            throw new Problem("no Ready pod is among " + spec.candidates(), remedy(spec));
        }
        if (!testbed().disposable()
                && spec.level() == TargetLevel.POD
                && !pods.stream().allMatch(PodStatus::replaced)) {
            throw new Problem(
                    spec.candidates() + " include one that would not be replaced on another node",
                    "In an existing cluster, faults never target bare pods, or pods of DaemonSets and Jobs.");
        }
        count(spec, candidates(spec).size());
    }

    private String remedy(TargetSpec spec) {
        return switch (spec.role()) {
            case WORKLOAD ->
                Nearest.remedy(
                        spec.name(),
                        ready(spec.namespace().orElse(stack.namespace()), Map.of()).stream()
                                .map(PodStatus::controller)
                                .filter(name -> !name.isEmpty())
                                .distinct()
                                .toList());
            case FOLLOWERS -> "If they belong to another workload than the leader, set 'members' under 'leaders'.";
            default -> "Check the pods' labels and the namespace.";
        };
    }

    private record RoleTarget(TargetSpec spec, Function<RandomGenerator, List<String>> choice) implements Target {
        @Override
        public BlastRadius resolve(RandomGenerator chance) {
            var names = choice.apply(chance);
            return switch (spec.level()) {
                case POD -> BlastRadius.of(names, List.of(), List.of());
                case NODE -> BlastRadius.of(List.of(), names, List.of());
                case ZONE -> BlastRadius.of(List.of(), List.of(), names);
            };
        }

        @Override
        public String toString() {
            return spec.inWords();
        }
    }
}
