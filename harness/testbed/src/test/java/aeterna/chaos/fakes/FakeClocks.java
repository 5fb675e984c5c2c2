package aeterna.chaos.fakes;

import aeterna.chaos.cluster.Clocks;
import aeterna.chaos.model.Place;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The clocks of a {@link FakeWorld}. Each pod has one process, which is new after a restart. */
final class FakeClocks implements Clocks {
    final Map<Place, Map<Integer, Duration>> skewed = new TreeMap<>();
    private final FakeWorld world;

    FakeClocks(FakeWorld world) {
        this.world = world;
    }

    @Override
    public void skew(Place pod, Duration offset) {
        world.act(
                List.of(pod),
                world::otherPlace,
                place -> world.pods().stream()
                        .filter(there -> there.uid().equals(place.podUid()))
                        .forEach(there -> skewed.put(place, Map.of(there.restarts(), offset))));
    }

    @Override
    public void restore(Place pod) {
        skewed.remove(pod);
    }

    @Override
    public Map<Place, Map<Integer, Duration>> look(Collection<String> nodes) {
        var clocks = new HashMap<Place, Map<Integer, Duration>>();
        world.pods().stream().filter(pod -> nodes.contains(pod.node())).forEach(pod -> {
            var place = new Place(pod.node(), pod.uid());
            clocks.put(
                    place,
                    Map.of(
                            pod.restarts(),
                            skewed.getOrDefault(place, Map.of()).getOrDefault(pod.restarts(), Duration.ZERO)));
        });
        return clocks;
    }
}
