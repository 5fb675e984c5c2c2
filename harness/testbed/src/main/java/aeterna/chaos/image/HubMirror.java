package aeterna.chaos.image;

import aeterna.chaos.model.testbed.ImageReference;
import java.util.Map;

/**
 * A Docker Hub mirror, from TESTCONTAINERS_HUB_IMAGE_NAME_PREFIX.
 *
 * @param prefix what is put before the names of Docker Hub's images, such as {@code mirror.example/hub/}; empty without a mirror
 */
record HubMirror(String prefix) {
    static HubMirror of(Map<String, String> environment) {
        var prefix = environment
                .getOrDefault("TESTCONTAINERS_HUB_IMAGE_NAME_PREFIX", "")
                .strip();
        return new HubMirror(prefix.isEmpty() || prefix.contains("/") ? prefix : prefix + "/");
    }

    /** The reference to pull. */
    String source(String reference) {
        return prefix.isEmpty() || !EngineCommand.registryHost(reference).equals(EngineCommand.HUB)
                ? reference
                : prefix + ImageReference.normalized(reference);
    }

    /** The registry host to pull from. */
    String host(String reference) {
        return EngineCommand.registryHost(source(reference));
    }
}
