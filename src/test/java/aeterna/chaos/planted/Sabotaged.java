package aeterna.chaos.planted;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Disks;
import aeterna.chaos.cluster.Machines;
import aeterna.chaos.cluster.PodProcesses;
import aeterna.chaos.cluster.Strain;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.Traffic;
import aeterna.chaos.cluster.Volumes;
import aeterna.chaos.cluster.state.Eviction;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Place;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A real testbed whose acts are sabotaged; its looks never are. What has hit another pod or node is undone there. */
final class Sabotaged {
    /** What becomes of acts. */
    enum How {
        /** Nothing happens, and the act returns as if it had. */
        NOTHING,
        /** It happens to all but the last of several machines. */
        PARTLY,
        /** It happens to the machines of another zone, or to the other pod of its namespace. */
        ELSEWHERE
    }

    private static final Map<Class<?>, Set<String>> ACTS = Map.of(
            Machines.class,
            Set.of("freeze", "powerOff", "cutOff"),
            PodProcesses.class,
            Set.of("freeze", "kill", "killContainer"),
            Traffic.class,
            Set.of("block", "degrade"),
            Strain.class,
            Set.of("stressCpu", "stressMemory"),
            Volumes.class,
            Set.of("fill"),
            Disks.class,
            Set.of("stall", "cutPower"),
            Cluster.class,
            Set.of("deletePod", "deleteClaim", "evict", "cordon"));

    /** Ways back that would miss what was hit in place of the target; machines are healed as a whole. */
    private static final Set<String> WAYS_BACK = Set.of("thaw", "end");

    static {
        // A name that no method has would sabotage nothing, and the fault would land.
        ACTS.forEach((port, acts) -> assertThat(Arrays.stream(port.getMethods()).map(Method::getName))
                .containsAll(acts));
    }

    private final Testbed real;
    private final How how;

    private Sabotaged(Testbed real, How how) {
        this.real = real;
        this.how = how;
    }

    static Testbed testbed(Testbed real, How how) {
        var sabotage = new Sabotaged(real, how);
        return proxy(Testbed.class, (self, method, arguments) -> {
            // What a testbed does by its ports has to go by the sabotaged ones.
            if (real.getClass()
                    .getMethod(method.getName(), method.getParameterTypes())
                    .isDefault()) {
                return InvocationHandler.invokeDefault(self, method, arguments);
            }
            var answer = call(real, method, arguments);
            return ACTS.containsKey(method.getReturnType()) ? sabotage.port(method.getReturnType(), answer) : answer;
        });
    }

    private <T> T port(Class<T> type, Object port) {
        return proxy(type, (self, method, arguments) -> {
            var uncordons = method.getName().equals("cordon") && Boolean.FALSE.equals(arguments[1]);
            var acts = ACTS.get(type).contains(method.getName()) && !uncordons;
            var onNodes = type == Machines.class || method.getName().equals("cutPower");
            if (how == How.ELSEWHERE && !onNodes && (acts || WAYS_BACK.contains(method.getName()))) {
                return call(port, method, elsewhere(type, method, arguments));
            }
            if (!acts) {
                return call(port, method, arguments);
            }
            if (how != How.NOTHING && onNodes) {
                var nodes = strings(arguments[0]);
                return call(port, method, new Object[] {
                    how == How.PARTLY ? nodes.subList(0, nodes.size() - 1) : anotherZone(nodes)
                });
            }
            if (method.getReturnType() == Disks.CutDisks.class) {
                return new Disks.CutDisks(Duration.ZERO, List.of());
            }
            return method.getReturnType() == Duration.class
                    ? Duration.ZERO
                    : method.getReturnType() == Eviction.class ? new Eviction(Eviction.Decision.ACCEPTED, "") : null;
        });
    }

    /** The same arguments, with another pod or other nodes in the place of those that are meant. */
    private Object[] elsewhere(Class<?> type, Method method, Object[] arguments) {
        var instead = arguments.clone();
        if (type == Strain.class) {
            instead[1] = anotherZone(strings(arguments[1]));
            return instead;
        }
        if (arguments[0] instanceof Place place) {
            var other = anotherPod(place.podUid());
            instead[0] = new Place(other.node(), other.uid());
            if (arguments.length > 1) {
                instead[1] = containerOf(other);
            }
            return instead;
        }
        return switch (method.getName()) {
            case "kill" -> {
                var other = anotherPod((String) arguments[1]);
                yield new Object[] {other.node(), other.uid()};
            }
            case "deletePod" -> {
                var other = anotherPod((String) arguments[2]);
                yield new Object[] {other.namespace(), other.name(), other.uid(), arguments[3]};
            }
            default -> throw new IllegalArgumentException(method + " has nothing else to hit");
        };
    }

    private PodStatus anotherPod(String uid) {
        return real.cluster().pods().stream()
                .filter(pod -> pod.namespace().equals(Victims.NAMESPACE) && pod.ready() && !pod.terminating())
                .filter(pod -> !pod.uid().equals(uid))
                .findFirst()
                .orElseThrow();
    }

    private String containerOf(PodStatus pod) {
        return real.cluster().parts(pod.namespace(), pod.name()).orElseThrow().containers().values().stream()
                .findFirst()
                .orElseThrow();
    }

    private List<String> anotherZone(List<String> nodes) {
        return real.topology().zones().stream()
                .map(other ->
                        real.topology().nodesIn(other).stream().map(Node::name).toList())
                .filter(other -> other.stream().noneMatch(nodes::contains))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> strings(Object collection) {
        return ((Collection<?>) collection).stream().map(String.class::cast).toList();
    }

    private static Object call(Object real, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(real, arguments);
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
        }
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
