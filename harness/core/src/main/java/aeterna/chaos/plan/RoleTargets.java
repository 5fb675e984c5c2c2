package aeterna.chaos.plan;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fault.Targets;
import aeterna.chaos.fault.spec.TargetPick;
import aeterna.chaos.fault.spec.TargetSpec;
import aeterna.chaos.fault.spec.TargetSpec.TargetLevel;
import aeterna.chaos.fault.spec.TargetSpec.TargetRole;
import aeterna.chaos.format.Nearest;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Mark;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Zone;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stack.Selection;
import aeterna.chaos.stackfile.LeaderSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Finds the targets of experiments in a deployed stack. Each call looks at the cluster again. */
public final class RoleTargets {
    private final ComponentStack stack;
    private final List<String> checked;
    private final List<LeaderGroup> leaderGroups;

    /** The workload of each group's last known leader, so that its members are found during an election too. */
    private final Map<String, String> workloadOfGroup = new ConcurrentHashMap<>();

    /** @param checked the workloads whose pods the stack's own health checks count */
    public RoleTargets(ComponentStack stack, List<String> checked, List<LeaderGroup> leaderGroups) {
        this.stack = stack;
        this.checked = List.copyOf(checked);
        this.leaderGroups = List.copyOf(leaderGroups);
    }

    /** Health checks of the workloads behind those targets, as far as the stack has none. */
    Function<ComponentStack, List<SteadyCheck>> health(Stream<TargetSpec> targets) {
        return TargetHealth.of(
                stack,
                checked,
                targets.distinct().flatMap(target -> pods(target).stream()).toList());
    }

    /** The groups that have a leader, followed by the other workloads of the stack's namespace. */
    public List<PodGroup> groups() {
        var groups = new ArrayList<PodGroup>();
        leaderGroups.forEach(group -> groups.add(group(TargetRole.MEMBERS, group.name())));
        var led = groups.stream().flatMap(group -> group.workloads().stream()).toList();
        ready(stack.namespace(), Map.of()).stream()
                .filter(pod -> pod.isReschedulable() && !pod.labels().containsKey(Mark.RUN))
                .map(PodStatus::controller)
                .distinct()
                .filter(name -> !led.contains(name))
                .forEach(name -> groups.add(group(TargetRole.WORKLOAD, name)));
        return groups;
    }

    private PodGroup group(TargetRole role, String name) {
        var members = new TargetSpec(role, name, Optional.empty(), TargetLevel.POD, TargetPick.ALL);
        var pods = pods(members);
        var volume = pods.stream()
                .limit(1)
                .flatMap(pod -> testbed().cluster().parts(pod.namespace(), pod.name()).stream())
                .flatMap(parts -> parts.claims().keySet().stream())
                .sorted()
                .findFirst();
        return new PodGroup(
                name,
                role == TargetRole.MEMBERS,
                members,
                pods.size(),
                pods.size() == 2 ? 1 : (pods.size() - 1) / 2,
                volume,
                pods.stream().map(PodStatus::controller).distinct().toList());
    }

    private Testbed testbed() {
        return stack.settings().testbed();
    }

    /** The target, which is resolved just before the injection. */
    public Target of(TargetSpec spec) {
        if (spec.role().isPlace()) {
            var places = Targets.on(testbed());
            return spec.role() == TargetRole.NODE ? places.node(spec.name()) : places.zone(spec.name());
        }
        return new RoleTarget(spec, random -> {
            var pods = pods(spec);
            var left = new ArrayList<>(candidates(spec, pods));
            if (spec.pick().equals(TargetPick.ALL)) {
                return left;
            }
            var preferred = new ArrayList<>(candidates(spec, preferred(spec, pods)));
            var picked = new ArrayList<String>();
            for (int i = count(spec, left.size()); i > 0; i--) {
                var from = preferred.isEmpty() ? left : preferred;
                var one = from.remove(random.nextInt(from.size()));
                left.remove(one);
                picked.add(one);
            }
            return picked;
        });
    }

    /** The fault of a replica without traffic tests nothing. The members of a group all take part in its work. */
    private List<PodStatus> preferred(TargetSpec spec, List<PodStatus> pods) {
        var replicas = List.of(TargetRole.WORKLOAD, TargetRole.LABEL, TargetRole.SERVICE)
                .contains(spec.role());
        return replicas && stack instanceof OwnStack custom ? custom.withTraffic(pods) : pods;
    }

    /**
     * One of the candidates that there were at the beginning of the run. If an earlier experiment has replaced it, one that is new takes
     * its place, so that no other turn's candidate is hit twice.
     */
    Target turn(TargetSpec spec, List<String> original, int index) {
        return new RoleTarget(spec, random -> {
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
        return candidates(spec, pods(spec));
    }

    private List<String> candidates(TargetSpec spec, List<PodStatus> among) {
        var pods = among.stream();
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
        var group = leaderGroups.stream()
                .filter(one -> one.name().equals(spec.name()))
                .findFirst()
                .orElseThrow(() -> new Problem(
                        "unknown group '" + spec.name() + "'",
                        Nearest.remedy(
                                spec.name(),
                                leaderGroups.stream().map(LeaderGroup::name).toList())));
        try {
            return aroundLeader(spec.role(), group);
        } catch (Problem noLeader) {
            if (spec.role() != TargetRole.MEMBERS || !workloadOfGroup.containsKey(group.name())) {
                throw noLeader;
            }
            return ready(stack.namespace(), Map.of()).stream()
                    .filter(pod -> member(group, pod))
                    .toList();
        }
    }

    private boolean member(LeaderGroup group, PodStatus pod) {
        return group.members()
                .map(labels -> pod.labels().entrySet().containsAll(labels.entrySet()))
                .orElseGet(() -> !pod.owner().isEmpty() && pod.controller().equals(workloadOfGroup.get(group.name())));
    }

    private List<PodStatus> aroundLeader(TargetRole role, LeaderGroup group) {
        var leading = group.leader().resolve(new SplittableRandom(0)).pods();
        var all = ready(stack.namespace(), Map.of());
        var leader = all.stream()
                .filter(pod -> leading.contains(pod.id()))
                .findFirst()
                .orElseThrow(() -> new Problem(
                        "the leader of " + group.name() + " is no longer Ready",
                        "Run the experiment again when the stack is steady."));
        workloadOfGroup.put(group.name(), leader.controller());
        return all.stream()
                .filter(pod -> pod.equals(leader)
                        ? role != TargetRole.FOLLOWERS
                        : role != TargetRole.LEADER && member(group, pod))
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
        return new Selection(testbed().cluster(), namespace, labels).alive();
    }

    /** Throws a {@link Problem} if the target cannot be resolved now. */
    void requirePresent(TargetSpec spec) {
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
                && !pods.stream().allMatch(PodStatus::isReschedulable)) {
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
        public BlastRadius resolve(RandomGenerator random) {
            var names = choice.apply(random);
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
