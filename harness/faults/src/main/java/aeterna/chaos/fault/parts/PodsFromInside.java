package aeterna.chaos.fault.parts;

import aeterna.chaos.cluster.Flow;
import aeterna.chaos.cluster.Prober.Dial;
import aeterna.chaos.cluster.Prober.ProbeResult;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Mark;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Witness;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** Tests connections from the client pods to the targets, and to neighbours in the same workloads, which must stay unaffected. */
public record PodsFromInside(Testbed testbed, List<PodStatus> victims, List<PodStatus> neighbours) {
    /** How many neighbours are tried. */
    private static final int NEIGHBOURS = 3;

    /** A closed port suffices, because a refused connection proves that the pod is reachable. */
    private static final int CLOSED = 1;

    /** The pods behind a target. */
    public static PodsFromInside of(Testbed testbed, Target target, RandomGenerator random) {
        var victims = TargetResolver.pods(testbed, target, random);
        var workloads = victims.stream().map(PodStatus::owner).collect(Collectors.toSet());
        return new PodsFromInside(
                testbed,
                victims,
                testbed.cluster().pods().stream()
                        .filter(pod -> workloads.contains(pod.owner()) && pod.ready() && !victims.contains(pod))
                        .limit(NEIGHBOURS)
                        .toList());
    }

    /** Prepares a traffic rule for the targets' packets. The rollback finds it by its tag. */
    public PreparedFault hit(String tag, Function<Place, Flow> packets, Witness witness, Consumer<List<Flow>> act) {
        return new PreparedAct(
                TargetResolver.onPods(victims, List.of(new Undo.ClearTraffic(tag))),
                witness,
                () -> act.accept(
                        victims.stream().map(TargetResolver::place).map(packets).toList()));
    }

    /** The targets that still exist, the results by pod ID, and the number of client pods that tested. */
    public record Answers(List<String> aimedAt, Map<String, List<ProbeResult>> contacts, int probes) {}

    /** Connects that many times from each client pod. Throws a {@link Problem} if there is no client pod. */
    public Answers look(int times) {
        var there = testbed.cluster().pods().stream()
                .filter(pod -> !pod.terminating())
                .toList();
        var ready = there.stream().collect(Collectors.toMap(PodStatus::uid, PodStatus::ready));
        var aimedAt =
                victims.stream().filter(pod -> ready.containsKey(pod.uid())).toList();
        if (aimedAt.isEmpty()) {
            return new Answers(List.of(), Map.of(), 0);
        }
        var probes = there.stream()
                .filter(pod -> pod.labels().containsKey(Mark.RUN) && pod.ready())
                .toList();
        if (probes.isEmpty()) {
            throw new Problem(
                    "no client pod is Ready to test connections to " + TargetResolver.ids(aimedAt),
                    "Run the stack's clients in the experiment: .under(stack.clients()).");
        }
        var tried = new ArrayList<>(aimedAt);
        neighbours.stream().filter(pod -> ready.getOrDefault(pod.uid(), false)).forEach(tried::add);
        var contacts = testbed.prober()
                .reach(tried.stream()
                        .flatMap(pod -> probes.stream()
                                .map(probe -> Dial.connect(TargetResolver.place(probe), pod.address(), CLOSED)))
                        .flatMap(attempt -> Collections.nCopies(times, attempt).stream())
                        .toList());
        var ofEach = probes.size() * times;
        var byPod = new LinkedHashMap<String, List<ProbeResult>>();
        for (var i = 0; i < tried.size(); i++) {
            byPod.put(tried.get(i).id(), contacts.subList(i * ofEach, (i + 1) * ofEach));
        }
        return new Answers(TargetResolver.ids(aimedAt), byPod, probes.size());
    }
}
