package aeterna.chaos.fakes;

import aeterna.chaos.cluster.Flow;
import aeterna.chaos.cluster.Prober;
import aeterna.chaos.cluster.Traffic;
import aeterna.chaos.cluster.TrafficCount;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Degradation;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.testbed.Machine.Power;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The packets of a {@link FakeWorld}: each is followed on its way there and back. */
final class FakeNetwork implements Traffic {
    private final FakeWorld world;
    private final Map<String, Map<Place, List<Flow>>> blocked = new TreeMap<>();
    private final Map<String, Map<Place, List<Flow>>> degraded = new TreeMap<>();
    private final Map<String, Degradation> degradations = new TreeMap<>();
    private final Map<String, Long> packets = new HashMap<>();
    private double chances;

    FakeNetwork(FakeWorld world) {
        this.world = world;
    }

    @Override
    public void block(String tag, Collection<Flow> flows) {
        set(blocked, tag, flows);
    }

    @Override
    public void degrade(String tag, Collection<Flow> flows, Degradation how) {
        degradations.put(tag, how);
        set(degraded, tag, flows);
    }

    @Override
    public String means(Degradation how) {
        return "memory";
    }

    @Override
    public void clear(String tag) {
        blocked.remove(tag);
        degraded.remove(tag);
        packets.clear();
    }

    private void set(Map<String, Map<Place, List<Flow>>> acts, String tag, Collection<Flow> flows) {
        var byPlace = flows.stream().collect(Collectors.groupingBy(Flow::at, TreeMap::new, Collectors.toList()));
        world.act(
                byPlace.entrySet(),
                at -> Map.entry(world.otherPlace(at.getKey()), at.getValue()),
                at -> acts.computeIfAbsent(tag, key -> new TreeMap<>())
                        .computeIfAbsent(at.getKey(), key -> new ArrayList<>())
                        .addAll(at.getValue()));
    }

    @Override
    public List<TrafficCount> look() {
        var counts = new ArrayList<TrafficCount>();
        for (var acts : List.of(blocked, degraded)) {
            acts.forEach((tag, places) -> places.forEach((place, flows) -> counts.add(new TrafficCount(
                    place,
                    tag,
                    flows.size(),
                    packets.getOrDefault(tag + place, 0L),
                    degraded.containsKey(tag) && degradations.get(tag).kilobitsPerSecond() > 0))));
        }
        return counts;
    }

    /** How an attempt to connect gets on between all that is blocked, degraded, off and cut off. */
    Prober.ProbeResult reach(Prober.Dial attempt) {
        var from = attempt.from();
        var to = owner(attempt.address());
        if (world.power.get(from.node()) == Power.OFF || world.takenBack.contains(from.podUid())) {
            return new Prober.ProbeResult(Prober.Reached.ABSENT, Duration.ZERO);
        }
        var latency = Duration.ofMillis(1);
        for (var way : List.of(
                new Way(
                        from,
                        address(from),
                        to,
                        attempt.address(),
                        attempt.port(),
                        attempt.name().isEmpty()),
                new Way(
                        to,
                        attempt.address(),
                        from,
                        address(from),
                        0,
                        attempt.name().isEmpty()))) {
            var apart = !way.from.node().equals(way.to.node());
            if (world.power.get(way.to.node()) == Power.OFF
                    || (apart && (world.cutOff.contains(way.from.node()) || world.cutOff.contains(way.to.node())))
                    || !catching(blocked, way).isEmpty()) {
                return new Prober.ProbeResult(Prober.Reached.TIMEOUT, Duration.ofMillis(500));
            }
            for (var tag : catching(degraded, way)) {
                latency = latency.plus(degradations.get(tag).latency());
                if (isLost(degradations.get(tag).lossPercent())) {
                    return new Prober.ProbeResult(Prober.Reached.TIMEOUT, Duration.ofMillis(500));
                }
            }
        }
        return new Prober.ProbeResult(attempt.port() == 1 ? Prober.Reached.REFUSED : Prober.Reached.CONNECTED, latency);
    }

    /** So many of a hundred, evenly. */
    private boolean isLost(double percent) {
        chances += percent;
        if (chances < 100) {
            return false;
        }
        chances -= 100;
        return true;
    }

    private record Way(Place from, String source, Place to, String destination, int port, boolean tcp) {}

    private Set<String> catching(Map<String, Map<Place, List<Flow>>> acts, Way way) {
        var caught = new HashSet<String>();
        acts.forEach((tag, places) -> places.forEach((place, flows) -> flows.forEach(flow -> {
            var here = flow.direction() == Flow.Direction.OUT ? way.from : way.to;
            var seenHere = place.equals(here)
                    || (place.podUid().isEmpty() && place.node().equals(here.node()))
                    || (place.podUid().isEmpty()
                            && place.node().equals(way.from.node())
                            && !way.from.podUid().isEmpty());
            if (seenHere
                    && within(flow.from(), way.source)
                    && within(flow.to(), way.destination)
                    && (flow.port() == 0 || flow.port() == way.port)
                    && (flow.protocol().isEmpty() || flow.protocol().equals(way.tcp ? "tcp" : "udp"))) {
                packets.merge(tag + place, 1L, Long::sum);
                caught.add(tag);
            }
        })));
        return caught;
    }

    /** Networks here end at a byte. */
    private static boolean within(String network, String address) {
        if (network.isEmpty()) {
            return true;
        }
        var bytes = Integer.parseInt(network.substring(network.indexOf('/') + 1)) / 8;
        var wanted = network.substring(0, network.indexOf('/')).split("\\.", -1);
        var is = address.split("\\.", -1);
        for (int i = 0; i < bytes; i++) {
            if (!wanted[i].equals(is[i])) {
                return false;
            }
        }
        return true;
    }

    private String address(Place place) {
        return place.podUid().isEmpty()
                ? FakeWorld.address(place.node())
                : world.pods().stream()
                        .filter(pod -> pod.uid().equals(place.podUid()))
                        .findFirst()
                        .map(PodStatus::address)
                        .orElse("10.42.99.99");
    }

    private Place owner(String address) {
        return world.pods().stream()
                .filter(pod -> pod.address().equals(address))
                .findFirst()
                .map(pod -> new Place(pod.node(), pod.uid()))
                .orElseGet(() -> Place.of("node-" + (Integer.parseInt(address.substring("10.0.0.".length())) - 100)));
    }

    void endAll() {
        blocked.clear();
        degraded.clear();
    }

    @Override
    public String toString() {
        return "blocked " + blocked + ", degraded " + degraded;
    }
}
