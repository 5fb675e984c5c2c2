package aeterna.chaos.junit;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.FaultKind;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Capability;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Which losses a testbed lets one try: one without power over its machines takes pods by its Kubernetes API alone.
 *
 * @param capabilities the testbed's
 */
public record PossibleLosses(Set<Capability> capabilities) {
    private static final String LEADER = "kill-leader[";

    /** What these change belongs to the cluster's owner: no access would make up for that. */
    private static final Map<String, String> OWNERS = Map.of(
            "drain-node", "would cordon the node, which is its owner's; evict-node does not",
            "drain-zone", "would cordon nodes, which are their owner's",
            "lose-volume", "would delete a claim, which is its owner's",
            "roll-out", "would change the Deployment, which is its owner's");

    /** Made of others, of which each says for itself what it needs. */
    private static final Set<FaultKind> COMPOSED =
            EnumSet.of(FaultKind.TOGETHER, FaultKind.IN_SEQUENCE, FaultKind.REPEATEDLY);

    /** Those of that testbed. */
    public static PossibleLosses on(Testbed testbed) {
        return new PossibleLosses(testbed.capabilities());
    }

    /** Why it cannot be tried there, as what "it" needs or would do; empty when it can be. */
    public Optional<String> obstacle(Loss loss) {
        return obstacle(loss.group(), there(loss).fault());
    }

    private Optional<String> obstacle(String name, Function<Target, Fault> fault) {
        var needed = EnumSet.noneOf(Capability.class);
        needed.addAll(fault.apply(chance -> BlastRadius.none()).requires());
        needed.removeAll(capabilities);
        return needed.isEmpty()
                ? Optional.empty()
                : Optional.of(OWNERS.getOrDefault(
                        name,
                        "needs " + needed.stream().map(Capability::inWords).collect(Collectors.joining(" and "))));
    }

    /** What else the catalogue of faults has and cannot be tried there, by name, with the reason as {@link #obstacle} has it. */
    public Map<String, String> beyond(List<Loss> losses) {
        var named = losses.stream().map(Loss::group).collect(Collectors.toSet());
        var beyond = new TreeMap<>(Map.of("skew-clock", "needs machines with clocks of their own"));
        EnumSet.complementOf(EnumSet.copyOf(COMPOSED)).stream()
                .filter(kind -> !named.contains(FaultKind.storedName(kind.toString())))
                .forEach(kind ->
                        obstacle(kind.toString(), Loss.on(kind)).ifPresent(why -> beyond.put(kind.toString(), why)));
        return beyond;
    }

    /**
     * Those that can be tried, as they can be.
     *
     * @param chosen refused when one of them cannot; what was not chosen by name is left out instead
     */
    List<Loss> of(List<Loss> losses, boolean chosen) {
        if (chosen) {
            losses.forEach(loss -> obstacle(loss).ifPresent(why -> {
                throw refusal(loss.name(), why);
            }));
        }
        return losses.stream()
                .filter(loss -> obstacle(loss).isEmpty())
                .map(this::there)
                .toList();
    }

    private static Problem refusal(String name, String why) {
        return new Problem(
                name + " cannot be tried there: it " + why, "`./chaos list` with the same options says what can be.");
    }

    /** Refuses names of what is {@link #beyond} those losses, with the reason. */
    void demandWithin(List<String> names, List<Loss> losses) {
        var beyond = beyond(losses);
        names.stream().filter(beyond::containsKey).findFirst().ifPresent(name -> {
            throw refusal(name, beyond.get(name));
        });
    }

    /** A leader is deleted where its processes are out of reach. */
    private Loss there(Loss loss) {
        return loss.name().startsWith(LEADER) && !capabilities.contains(Capability.POD_PROCESSES)
                ? new Loss(loss.name(), Loss.on(FaultKind.KILL_POD_GRACEFULLY), loss.whom())
                : loss;
    }
}
