package aeterna.chaos.fakes;

import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fakes.FakeApiServer.Asked;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A substitute for Chaos Mesh 2.8 that kills containers and applies network faults at once, or fails in a selected way. */
public final class FakeChaosMesh {
    /** How it behaves. */
    public enum Behaviour {
        /** Does what it is told, and says so. */
        OBEYS,
        /** Says that it has done it, and has not. */
        LIES,
        /** Hits the whole namespace. */
        SPILLS,
        /** Delays for half as long as it is told, and loses all where it is to lose some. */
        MISUNDERSTANDS,
        /** Ends containers with SIGTERM. */
        SAYS_GOODBYE,
        /** Selects no pod, as when it filters namespaces. */
        MISSES,
        /** No chaos-daemon runs on the pod's node. */
        NO_DAEMON,
        /** The kernel has no netem, so only kills and partitions work. */
        NO_NETEM,
        /** Its controller stops after the injection, so no finalizer is released. */
        HANGS
    }

    /** Whether the cluster has it. */
    public boolean installed;

    public Behaviour behaviour = Behaviour.OBEYS;

    /** What a webhook says to its objects; empty when it agrees. */
    public String objection = "";

    /** Those that are there, by name. */
    public final Map<String, JsonNode> objects = new TreeMap<>();

    /** All that were ever made. */
    public final Map<String, JsonNode> made = new TreeMap<>();

    /** What is done to the network of pods, by uid: the specifications of its objects. */
    public final Map<String, JsonNode> networks = new TreeMap<>();

    /** The objects that are deleted but still have their finalizer. */
    private final Set<String> terminating = new TreeSet<>();

    private final Map<String, PodStatus> pods;
    private final BiConsumer<PodStatus, Integer> hit;

    /**
     * One for a cluster.
     *
     * @param pods the cluster's, by uid
     * @param hit hears of every pod that is hit, and with which exit code its containers end; 0 when they do not
     */
    FakeChaosMesh(Map<String, PodStatus> pods, BiConsumer<PodStatus, Integer> hit) {
        this.pods = pods;
        this.hit = hit;
    }

    /** What the API server answers; empty when there is no such object. */
    Optional<String> answer(Asked asked, JsonNode body) {
        finalizeObjects();
        return switch (asked.verb()) {
            case "patch" -> Optional.of(make(asked.name(), (ObjectNode) body).toString());
            case "get" -> Optional.ofNullable(objects.get(asked.name())).map(JsonNode::toString);
            case "delete" -> delete(asked.name());
            default -> Optional.of(list(asked.resource()));
        };
    }

    private String list(String resource) {
        var items = objects.values().stream()
                .filter(object -> object.path("kind").asString().equalsIgnoreCase(resource))
                .toList();
        return "{\"kind\":\"List\",\"apiVersion\":\"chaos-mesh.org/v1alpha1\",\"metadata\":{},\"items\":" + items + "}";
    }

    private Optional<String> delete(String name) {
        var there = Optional.ofNullable(objects.get(name)).map(JsonNode::toString);
        there.ifPresent(any -> terminating.add(name));
        finalizeObjects();
        return there;
    }

    /** A network fault must be applied before it is rolled back, so one that keeps failing remains as long as its pod. */
    private void finalizeObjects() {
        terminating.retainAll(objects.keySet());
        for (var name : List.copyOf(terminating)) {
            var object = objects.get(name);
            var retried = isNetwork(object)
                    && targets(object).stream()
                            .anyMatch(pod -> error(object, pod).isPresent());
            if (behaviour != Behaviour.HANGS && !retried) {
                objects.remove(name);
                terminating.remove(name);
                networks.clear();
            }
        }
    }

    private static boolean isNetwork(JsonNode object) {
        return object.path("kind").asString().equals("NetworkChaos");
    }

    private List<PodStatus> targets(JsonNode object) {
        var named = object.path("spec").path("selector").path("pods");
        return pods.values().stream()
                .filter(pod -> behaviour != Behaviour.MISSES)
                .filter(pod -> named.path(pod.namespace())
                        .valueStream()
                        .anyMatch(one -> one.asString().equals(pod.name()) || behaviour == Behaviour.SPILLS))
                .toList();
    }

    private Optional<String> error(JsonNode object, PodStatus pod) {
        var action = object.path("spec").path("action").asString();
        if (behaviour == Behaviour.NO_DAEMON) {
            return Optional.of("cannot find daemonIP on node " + pod.node());
        }
        return behaviour == Behaviour.NO_NETEM && List.of("delay", "loss").contains(action)
                ? Optional.of("failed to apply for pod " + pod.id() + ": unable to set tcs for pod " + pod.name())
                : Optional.empty();
    }

    private JsonNode make(String name, ObjectNode object) {
        made.put(name, JsonMapper.shared().readTree(object.toString()));
        objects.put(name, object);
        var status = object.putObject("status");
        var records = status.putObject("experiment").putArray("containerRecords");
        var targets = targets(object);
        var failed = false;
        for (var pod : targets) {
            var error = error(object, pod);
            var event =
                    records.addObject().put("id", pod.id()).putArray("events").addObject();
            event.put("type", error.isPresent() ? "Failed" : "Succeeded");
            error.ifPresent(message -> event.put("message", message));
            failed |= error.isPresent();
            if (error.isEmpty() && behaviour != Behaviour.LIES) {
                hit(pod, object);
            }
        }
        var conditions = status.putArray("conditions");
        // A kill that failed counts as recovered.
        Map.of(
                        "Selected",
                        !targets.isEmpty(),
                        "AllInjected",
                        !targets.isEmpty() && !failed,
                        "AllRecovered",
                        failed && !isNetwork(object),
                        "Paused",
                        false)
                .forEach((type, holds) ->
                        conditions.addObject().put("type", type).put("status", holds ? "True" : "False"));
        return object;
    }

    private void hit(PodStatus pod, JsonNode object) {
        if (isNetwork(object)) {
            networks.put(pod.uid(), object.path("spec"));
            hit.accept(pod, 0);
        } else {
            hit.accept(pod, behaviour == Behaviour.SAYS_GOODBYE ? 143 : 137);
        }
    }
}
