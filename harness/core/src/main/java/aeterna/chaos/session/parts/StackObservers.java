package aeterna.chaos.session.parts;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.format.SecretMask;
import aeterna.chaos.model.Evidence;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Promise;
import aeterna.chaos.observe.AutoscalerWatch;
import aeterna.chaos.observe.ClusterEvidence;
import aeterna.chaos.observe.CpuWaitWatch;
import aeterna.chaos.observe.EventWatch;
import aeterna.chaos.observe.HalfOpenWatch;
import aeterna.chaos.observe.LeaderWatch;
import aeterna.chaos.observe.MaskedEvidence;
import aeterna.chaos.observe.OtherNamespace;
import aeterna.chaos.observe.PodWatch;
import aeterna.chaos.observe.ReplicaWatch;
import aeterna.chaos.observe.RouteWatch;
import aeterna.chaos.observe.ServingPodWatch;
import aeterna.chaos.observe.TerminationLogs;
import aeterna.chaos.observe.VolumeWaitWatch;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stack.adapt.Adaptations;
import aeterna.chaos.time.Timekeeper;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The observers and evidence collectors of one trial, apart from the clients.
 *
 * @param observers watch while the clients work
 * @param evidence is collected when they have stopped
 */
public record StackObservers(List<Observer> observers, List<Evidence> evidence, TerminationLogs logs) {
    /** Each trial needs new observers, because they are stateful. */
    public static StackObservers of(
            Testbed testbed,
            ComponentStack stack,
            List<String> otherNamespaces,
            List<Promise> promises,
            Timekeeper time) {
        var cluster = testbed.cluster();
        var terminationLogs = new TerminationLogs(cluster, stack.namespace(), time);
        var evidence = new ArrayList<>(ClusterEvidence.of(testbed, stack.namespace()));
        evidence.addAll(stack.evidence());
        evidence.add(terminationLogs);
        List<Observer> observers = new ArrayList<>(List.of(
                new PodWatch(cluster, stack.namespace(), time),
                new RouteWatch(cluster, stack.namespace(), time, stack.clientServices()),
                new LeaderWatch(cluster, stack.namespace(), time),
                new EventWatch(cluster, stack.namespace(), time),
                terminationLogs));
        if (promises.stream().anyMatch(Promise::needsReplicas)) {
            observers.add(new ReplicaWatch(cluster, stack.namespace(), time));
        }
        promises.stream()
                .flatMap(promise -> promise.autoscaled().stream())
                .forEach(workload -> observers.add(new AutoscalerWatch(cluster, stack.namespace(), workload, time)));
        if (testbed.disposable()) {
            // Elsewhere this machine runs neither the stack nor its clients: its CPU load is irrelevant.
            observers.add(new CpuWaitWatch(testbed, time));
            observers.add(new HalfOpenWatch(testbed, time));
            observers.add(new ServingPodWatch(
                    testbed,
                    Stream.concat(Stream.of(stack.namespace()), otherNamespaces.stream())
                            .toList(),
                    time));
            otherNamespaces.forEach(other -> observers.addAll(OtherNamespace.observers(cluster, other, time)));
            observers.add(new VolumeWaitWatch(
                    cluster, stack.namespace(), () -> Adaptations.of(cluster).substituteClasses(), time));
        }
        observers.addAll(stack.observers(time));
        return new StackObservers(observers, evidence, terminationLogs);
    }

    public List<Evidence> maskedEvidence(SecretMask mask) {
        return evidence.stream()
                .<Evidence>map(one -> new MaskedEvidence(one, mask))
                .toList();
    }
}
