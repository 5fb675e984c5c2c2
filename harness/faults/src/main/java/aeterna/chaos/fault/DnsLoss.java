package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Flow;
import aeterna.chaos.cluster.Prober.Dial;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fault.parts.BlastRadiusCheck;
import aeterna.chaos.fault.parts.PodSuccessors;
import aeterna.chaos.fault.parts.PreparedAct;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.Tag;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.testbed.Capability;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/** Drops all DNS queries of the target pods. Their other network traffic is not affected. */
@API(status = STABLE)
public final class DnsLoss extends TargetedFault implements HeldFault {
    private static final int DNS = 53;

    /** A name that every cluster has. */
    private static final String NAME = "kubernetes.default.svc.cluster.local";

    private DnsLoss(Target target) {
        super(target, Capability.TRAFFIC);
    }

    /** Blocks DNS for the target pods. */
    public static DnsLoss of(Target target) {
        return new DnsLoss(target);
    }

    @Override
    @API(status = INTERNAL)
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var victims = TargetResolver.pods(testbed, target, random);
        var tag = Tag.draw(random);
        var all = testbed.cluster().pods();
        var servers = all.stream()
                .filter(pod -> "kube-dns".equals(pod.labels().get("k8s-app")))
                .filter(pod -> pod.ready() && !pod.address().isEmpty())
                .toList();
        if (servers.isEmpty()) {
            throw new Problem("no cluster DNS pod is Ready", "Check the CoreDNS pods with `./chaos status`.");
        }
        var successors = new PodSuccessors(testbed.cluster(), victims);
        var namespaces = victims.stream().map(PodStatus::namespace).toList();
        var targeted = TargetResolver.ids(victims);
        // In a schedule, an earlier step may have made a target unready.
        var asking = all.stream()
                .filter(pod -> targeted.contains(pod.id())
                        || (namespaces.contains(pod.namespace()) && pod.ready() && !pod.terminating()))
                .toList();
        return new PreparedAct(
                TargetResolver.onPods(victims, List.of(new Undo.ClearTraffic(tag))),
                () -> sight(testbed, successors.current(victims), successors.current(asking), servers),
                () -> block(testbed, tag, victims),
                () -> block(testbed, tag, successors.advance(pod -> !pod.ready())));
    }

    private static void block(Testbed testbed, String tag, List<PodStatus> victims) {
        var flows = new ArrayList<Flow>();
        for (var victim : victims) {
            for (var protocol : List.of("udp", "tcp")) {
                // Dropped on the node: a drop in the pod's own namespace would return an error instead of a timeout.
                flows.add(new Flow(
                        Place.of(victim.node()), Flow.Direction.IN, victim.address() + "/32", "", protocol, DNS));
            }
        }
        if (!flows.isEmpty()) {
            testbed.traffic().block(tag, flows);
        }
    }

    /** Sends a DNS query from every pod in the targets' namespaces. */
    private static Observation sight(
            Testbed testbed, List<PodStatus> victims, List<PodStatus> asking, List<PodStatus> servers) {
        var contacts = testbed.prober()
                .reach(asking.stream()
                        .map(pod -> new Dial(
                                TargetResolver.place(pod),
                                elsewhere(pod, servers).address(),
                                DNS,
                                NAME))
                        .toList());
        var timedOut = new ArrayList<String>();
        var there = new ArrayList<>(TargetResolver.ids(victims));
        for (int i = 0; i < asking.size(); i++) {
            var pod = asking.get(i).id();
            switch (contacts.get(i).outcome()) {
                case TIMEOUT -> timedOut.add(pod);
                // The pod no longer exists, for example after a scale-down.
                case ABSENT -> there.remove(pod);
                default -> {}
            }
        }
        return BlastRadiusCheck.compare(
                there,
                timedOut,
                timedOut.size() + " of " + asking.size() + " pods get no response to a DNS query: "
                        + BlastRadiusCheck.some(timedOut));
    }

    /** Prefers a DNS server on another node, because traffic within a node may bypass its packet filter. */
    private static PodStatus elsewhere(PodStatus asking, List<PodStatus> servers) {
        return servers.stream()
                .filter(server -> !server.node().equals(asking.node()))
                .findFirst()
                .orElse(servers.get(0));
    }

    @Override
    public String toString() {
        return "block the DNS queries of " + target;
    }
}
