package aeterna.chaos.simulation;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.StoreInstances;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodListener;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.cluster.state.Subscription;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Observer;
import aeterna.chaos.mutation.SimulatedTestbed;
import aeterna.chaos.time.Clock;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The pods of a world, as the Kubernetes API and the pod watch report them. A pod's address is its name. */
final class WorldPods {
    static final String NAMESPACE = "shop";
    static final String STORE = "db";
    static final String UNRELATED = "mailer-0";

    private final Map<String, PodStatus> pods = new TreeMap<>();
    private final List<Consumer<PodStatus>> listeners = new ArrayList<>();
    private final Testbed testbed;

    WorldPods(int replicas, WorldFault fault) {
        IntStream.range(0, replicas).forEach(number -> set(replica(number), true));
        set(UNRELATED, true);
        testbed = new SimulatedTestbed(fault, Optional.of(cluster()));
    }

    static String replica(int number) {
        return STORE + "-" + number;
    }

    Testbed testbed() {
        return testbed;
    }

    StoreInstances instances(String statefulSet) {
        return new StoreInstances(testbed, NAMESPACE, pod -> pod.controller().equals(statefulSet), 80);
    }

    /** Adds a pod, or changes its readiness. A pod stops being Ready by restarting. */
    void set(String name, boolean ready) {
        var owner = "StatefulSet/" + name.substring(0, name.lastIndexOf('-'));
        var restarts = (pods.containsKey(name) ? pods.get(name).restarts() : 0) + (ready ? 0 : 1);
        var pod = new PodStatus(
                NAMESPACE, name, "node-1", "Running", ready, false, name, restarts, name, Map.of(), owner, "");
        pods.put(name, pod);
        listeners.forEach(listener -> listener.accept(pod));
    }

    Observer observer(Clock clock) {
        return recorder -> listen(pod -> recorder.record(new Entry.PodSeen(
                clock.nanos(), pod.id(), pod.uid(), pod.restarts(), pod.owner(), pod.node(), pod.ready(), false)))
                ::close;
    }

    private Subscription listen(Consumer<PodStatus> listener) {
        pods.values().forEach(listener);
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** A proxy, because a run needs only two of the interface's many methods. */
    private Cluster cluster() {
        InvocationHandler handler = (proxy, method, arguments) -> method.isDefault()
                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                : switch (method.getName()) {
                    case "pods" -> List.copyOf(pods.values());
                    case "watchPods" -> listen(((PodListener) arguments[1])::seen);
                    default -> throw new UnsupportedOperationException(method.getName() + " is not simulated");
                };
        return (Cluster)
                Proxy.newProxyInstance(Cluster.class.getClassLoader(), new Class<?>[] {Cluster.class}, handler);
    }
}
