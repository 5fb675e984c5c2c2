package aeterna.chaos.cluster.docker.node;

import aeterna.chaos.cluster.Volumes;
import aeterna.chaos.model.Place;
import java.util.stream.Stream;

/** Accesses a pod's volumes through the mounts of its processes. Thread-safe. */
public record PodVolumes(Netops netops) implements Volumes {

    @Override
    public Room look(Place pod, String path) {
        var line = netops.run(arguments("state", pod, path)).get(0);
        return new Room(
                line.get("total_bytes").asLong(),
                line.get("free_bytes").asLong(),
                line.get("own").asBoolean());
    }

    @Override
    public void fill(Place pod, String path, long atMostBytes) {
        netops.run(Stream.concat(arguments("fill", pod, path), Stream.of("--at-most", Long.toString(atMostBytes))));
    }

    @Override
    public void empty(Place pod, String path) {
        netops.run(arguments("empty", pod, path));
    }

    private Stream<String> arguments(String verb, Place pod, String path) {
        var node = netops.container(pod.node());
        return Stream.of("disk", verb, "--container", node, "--pod", pod.podUid(), "--path", path);
    }
}
