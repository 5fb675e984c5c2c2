package aeterna.chaos.cluster.docker;

import java.util.Map;
import org.testcontainers.utility.TestcontainersConfiguration;

/**
 * Testcontainers settings for a process that neither {@code ./chaos} nor this project's Maven build started. Environment variables take
 * precedence.
 */
final class ContainerSettings {
    private static final Map<String, String> NEEDED = Map.of(
            // A testbed outlives the process that created it. The harness finds and removes it by label.
            "testcontainers.reuse.enable", "true",
            "checks.disable", "true",
            // Overrides the strategy that Testcontainers saved for another project.
            "docker.client.strategy", SameEngine.class.getName());

    private ContainerSettings() {}

    /** Sets them in this process alone; the user's file stays as it is. */
    static void apply() {
        TestcontainersConfiguration.getInstance().getUserProperties().putAll(NEEDED);
    }
}
