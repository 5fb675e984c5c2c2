package aeterna.chaos.cluster.docker.node;

import aeterna.chaos.cluster.Clocks;
import aeterna.chaos.model.Place;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Skews clocks by changing the vDSO of each process. Thread-safe. */
public record PodClocks(Netops netops) implements Clocks {
    @Override
    public void skew(Place pod, Duration offset) {
        var node = List.of(netops.container(pod.node()));
        netops.runOn(node, "skew", "set", "--pod", pod.podUid(), "--offset", offset.toMillis() + "ms");
    }

    @Override
    public void restore(Place pod) {
        skew(pod, Duration.ZERO);
    }

    @Override
    public Map<Place, Map<Integer, Duration>> look(Collection<String> nodes) {
        var names = netops.containers(nodes);
        var clocks = new HashMap<Place, Map<Integer, Duration>>();
        for (var line : netops.runOn(names.keySet(), "skew", "look")) {
            var place = new Place(
                    names.get(line.get("container").asString()),
                    line.has("pod") ? line.get("pod").asString() : "");
            clocks.computeIfAbsent(place, none -> new HashMap<>())
                    .put(
                            line.get("pid").asInt(),
                            Duration.ofNanos(line.get("offset_nanos").asLong()));
        }
        return clocks;
    }
}
