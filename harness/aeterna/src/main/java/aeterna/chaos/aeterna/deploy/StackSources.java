package aeterna.chaos.aeterna.deploy;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.time.Timekeeper;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Where the manifests of Aeterna's stack come from.
 *
 * @param folder the directory {@code stack/}
 * @param operators overrides for the sources of the operators' manifests, by component
 * @param release takes the place of the API's manifests
 * @param memories shared by all views of one deployed stack
 */
public record StackSources(
        Path folder, Map<String, String> operators, Optional<AeternaRelease> release, MemorySupport memories) {
    public StackSources {
        operators = Map.copyOf(operators);
    }

    public StackSources(Path folder, Map<String, String> operators) {
        this(folder, operators, Optional.empty(), new MemorySupport());
    }

    public static StackSources of(StackSettings settings) {
        return (StackSources) settings.extension().orElseThrow();
    }

    public StackSettings settings(Testbed testbed, Profile profile, Map<String, Image> images, Timekeeper clock) {
        return new StackSettings(testbed, profile, images, clock, Optional.of(this));
    }
}
