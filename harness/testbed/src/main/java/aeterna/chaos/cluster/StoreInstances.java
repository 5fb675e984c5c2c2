package aeterna.chaos.cluster;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.state.PodListener;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.cluster.state.Subscription;
import aeterna.chaos.model.Problem;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apiguardian.api.API;

/** The pods of a store, for reads from every instance. It includes pods that are no longer Ready, and later ones. */
@API(status = STABLE)
public final class StoreInstances {
    private final Testbed testbed;
    private final String namespace;
    private final Predicate<PodStatus> member;
    private final int port;
    private final boolean starting;

    /** @param port the port on which each pod serves clients */
    @API(status = INTERNAL)
    public StoreInstances(Testbed testbed, String namespace, Predicate<PodStatus> member, int port) {
        this(testbed, namespace, member, port, false);
    }

    private StoreInstances(Testbed testbed, String namespace, Predicate<PodStatus> member, int port, boolean starting) {
        this.starting = starting;
        this.testbed = testbed;
        this.namespace = namespace;
        this.member = member;
        this.port = port;
    }

    /** A copy that sets whether a new or restarted pod is read before it is Ready. By default it is not, as a Service sends it nothing. */
    public StoreInstances whileStarting(boolean read) {
        return new StoreInstances(testbed, namespace, member, port, read);
    }

    /** Whether a new or restarted pod is read before it is Ready. */
    @API(status = INTERNAL)
    public boolean readWhileStarting() {
        return starting;
    }

    /** Matches the pods that have all these labels. */
    @API(status = INTERNAL)
    public static Predicate<PodStatus> labelled(Map<String, String> labels) {
        return pod -> pod.labels().entrySet().containsAll(labels.entrySet());
    }

    /** The port on which each pod serves clients. */
    @API(status = INTERNAL)
    public int port() {
        return port;
    }

    /** Whether the pod is an instance. Operators give the pods of their Jobs the labels of the store too. */
    @API(status = INTERNAL)
    public boolean includes(PodStatus pod) {
        return member.test(pod)
                && !pod.owner().startsWith("Job/")
                && !pod.phase().matches("Succeeded|Failed");
    }

    /** The instances that exist now. */
    @API(status = INTERNAL)
    public List<PodStatus> now() {
        return testbed.cluster().pods(namespace, Map.of()).stream()
                .filter(this::includes)
                .toList();
    }

    /** Reports all pods of the namespace. */
    @API(status = INTERNAL)
    public Subscription watch(PodListener listener) {
        return testbed.cluster().watchPods(namespace, listener);
    }

    /** The program that connects to pod addresses. */
    @API(status = INTERNAL)
    public UserProgram relay() {
        return testbed.userContainers()
                .orElseThrow(() -> new Problem(
                        "single pods cannot be reached in the cluster " + testbed.name(), "Use a k3s or kind testbed."))
                .relay();
    }
}
