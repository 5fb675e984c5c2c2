package aeterna.chaos.cluster.docker.node;

import aeterna.chaos.cluster.Flow;
import aeterna.chaos.cluster.Traffic;
import aeterna.chaos.cluster.TrafficCount;
import aeterna.chaos.model.Degradation;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Problem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Injects network faults with packet filter rules and qdiscs in the network namespaces of nodes and pods. Thread-safe. */
public record NodeTraffic(Netops netops) implements Traffic {
    private static final JsonMapper JSON = JsonMapper.shared();

    /** The first NFQUEUE number for delayed packets. Any numbers that are unused on the node work. */
    private static final int FIRST_QUEUE = 44_670;

    private static final int QUEUES = 20_000;

    /** Each fault has its own queue, so that two delays on one node keep their own lengths. */
    private static int queue(String tag) {
        return FIRST_QUEUE + Math.floorMod(tag.hashCode(), QUEUES);
    }

    @Override
    public void block(String tag, Collection<Flow> flows) {
        set(tag, netops.nodes(), byPlace(flows), List.of(Map.of("act", "drop")), Map.of());
    }

    @Override
    public void degrade(String tag, Collection<Flow> flows, Degradation how) {
        var nodes = netops.nodes();
        var places = byPlace(flows);
        if (!how.latency().isZero()) {
            places.keySet()
                    .forEach(place -> netops.start(Stream.concat(
                            Stream.of(
                                    "delay",
                                    "--tag",
                                    tag,
                                    "--container",
                                    Netops.container(nodes, place.node()),
                                    "--queue",
                                    Integer.toString(queue(tag)),
                                    "--latency",
                                    how.latency().toMillis() + "ms",
                                    "--jitter",
                                    how.jitter().toMillis() + "ms"),
                            place.podUid().isEmpty() ? Stream.of() : Stream.of("--pod", place.podUid()))));
        }
        set(tag, nodes, places, acts(tag, how), shape(how));
    }

    private void set(
            String tag,
            Map<String, String> nodes,
            Map<Place, List<Flow>> places,
            List<Map<String, Object>> acts,
            Map<String, Object> shape) {
        var wanted = new ArrayList<Map<String, Object>>();
        places.forEach((place, there) -> {
            var entry = new LinkedHashMap<String, Object>();
            entry.put("container", Netops.container(nodes, place.node()));
            entry.put("pod", place.podUid());
            entry.put("rules", rules(there, acts));
            if (!shape.isEmpty()) {
                entry.put("shape", shape);
            }
            wanted.add(entry);
        });
        netops.run(Stream.of("traffic", "set", "--tag", tag, "--wanted", JSON.writeValueAsString(wanted)));
    }

    private static List<Map<String, Object>> rules(List<Flow> flows, List<Map<String, Object>> acts) {
        return acts.stream()
                .flatMap(act -> flows.stream().map(flow -> rule(flow, act)))
                .toList();
    }

    /** The order matters: dropped packets need no delay, and queued packets skip the table's remaining rules. */
    private static List<Map<String, Object>> acts(String tag, Degradation how) {
        var acts = new ArrayList<Map<String, Object>>();
        if (how.lossPercent() > 0) {
            acts.add(Map.of("act", "lose", "per_ten_thousand", Math.max(1, Math.round(how.lossPercent() * 100))));
        }
        if (!shape(how).isEmpty()) {
            acts.add(Map.of("act", "classify"));
        }
        if (!how.latency().isZero()) {
            acts.add(Map.of("act", "queue", "queue", queue(tag)));
        }
        return acts;
    }

    private static Map<String, Object> shape(Degradation how) {
        return how.kilobitsPerSecond() > 0 ? Map.of("kilobits_per_second", how.kilobitsPerSecond()) : Map.of();
    }

    @Override
    public String means(Degradation how) {
        var means = new ArrayList<String>();
        if (!how.latency().isZero()) {
            means.add("a userspace delay queue (NFQUEUE)");
        }
        if (how.lossPercent() > 0) {
            means.add("random drops in the packet filter");
        }
        if (how.kilobitsPerSecond() > 0) {
            means.add("htb");
        }
        return String.join(", ", means);
    }

    private static Map<Place, List<Flow>> byPlace(Collection<Flow> flows) {
        if (flows.isEmpty()) {
            throw new Problem("no traffic was selected", "Specify two different sides.");
        }
        return flows.stream().collect(Collectors.groupingBy(Flow::at, LinkedHashMap::new, Collectors.toList()));
    }

    private static Map<String, Object> rule(Flow flow, Map<String, Object> act) {
        var rule = new LinkedHashMap<String, Object>(act);
        rule.put("hook", flow.direction() == Flow.Direction.IN ? "in" : "out");
        rule.put("from", flow.from());
        rule.put("to", flow.to());
        rule.put("protocol", flow.protocol());
        rule.put("port", flow.port());
        return rule;
    }

    @Override
    public void clear(String tag) {
        netops.runOn(netops.nodes().values(), "traffic", "clear", "--tag", tag);
    }

    @Override
    public List<TrafficCount> look() {
        var nodes = netops.nodes();
        var names = nodes.entrySet().stream().collect(Collectors.toMap(Map.Entry::getValue, Map.Entry::getKey));
        return netops.runOn(nodes.values(), "traffic", "list").stream()
                .map(line -> count(line, names))
                .toList();
    }

    private static TrafficCount count(JsonNode line, Map<String, String> names) {
        return new TrafficCount(
                new Place(
                        names.get(line.get("container").asString()),
                        line.has("pod") ? line.get("pod").asString() : ""),
                line.get("tag").asString(),
                line.get("rules").asInt(),
                line.get("packets").asLong(),
                line.get("shaped").asBoolean());
    }
}
