package aeterna.chaos.attribution;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import java.util.HashMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Leaves out the Services that no client uses, whose endpoints say nothing about a recovery. */
final class RelevantRoutes {
    private RelevantRoutes() {}

    /**
     * The changes of the Services that the clients name, and of those that they may use through other pods. A Service is not used if
     * the clients have their own Service for the pods that it lost, or if it is only the address of one member of a group.
     */
    static Stream<Entry.RouteSeen> of(History history) {
        var act = history.injectedAt().orElseThrow();
        var victims = Marks.victims(history);
        var before = new HashMap<String, Entry.RouteSeen>();
        history.all(Entry.RouteSeen.class)
                .filter(route -> route.at() < act)
                .forEach(route -> before.put(route.service(), route));
        var direct = pods(before.values().stream().filter(Entry.RouteSeen::ofClient));
        var grouped =
                pods(before.values().stream().filter(route -> route.ready().size() > 1));
        var unused = before.values().stream()
                .filter(route -> !route.ofClient())
                .filter(route -> {
                    var lost = route.ready().stream().filter(victims::contains).toList();
                    return !lost.isEmpty()
                            && (direct.containsAll(lost) || (isNamedForItsPod(route) && grouped.containsAll(lost)));
                })
                .map(Entry.RouteSeen::service)
                .collect(Collectors.toSet());
        return history.all(Entry.RouteSeen.class).filter(route -> !unused.contains(route.service()));
    }

    private static Set<String> pods(Stream<Entry.RouteSeen> routes) {
        return routes.flatMap(route -> route.ready().stream()).collect(Collectors.toSet());
    }

    /** Such as {@code kv-announce-0} or {@code kv-0-external} for the pod {@code kv-0}. */
    private static boolean isNamedForItsPod(Entry.RouteSeen route) {
        var pod = route.ready().get(0);
        var ordinal = pod.substring(pod.lastIndexOf('-') + 1);
        return route.ready().size() == 1
                && ordinal.matches("\\d+")
                && (route.service() + "-").contains("-" + ordinal + "-");
    }
}
