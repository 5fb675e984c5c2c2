package aeterna.chaos.topology;

import aeterna.chaos.format.Nearest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.testbed.NodeTimers;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/**
 * Reads node timers by name.
 *
 * @param file {@code kind-config/node-timers.yaml}
 */
public record NodeTimersFile(Path file) {
    /** The settings of that name; throws a {@link Problem} with line and reason when they are malformed. */
    public NodeTimers read(String name) {
        var sets = Yaml.read(file).map();
        var set = sets.get(name);
        if (set == null) {
            throw new Problem(
                    "unknown node timers '" + name + "' in " + file,
                    Nearest.remedy(name, sets.keySet()) + " To define new timers, add a block with that name.");
        }
        set.only(Set.of("controllerManager", "apiServer", "kubelet"));
        return new NodeTimers(name, texts(set, "controllerManager"), texts(set, "apiServer"), texts(set, "kubelet"));
    }

    private static Map<String, String> texts(Yaml set, String key) {
        return set.find(key).map(Yaml::textMap).orElse(Map.of());
    }
}
