package aeterna.chaos.aeterna.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The substitute is Redis, so no run without upstream's image shows these mistakes. */
class DragonflyManifestTest {
    @Test
    void eachSnapshotReplacesThePreviousOne() {
        var dragonfly = Yaml.readAll(Path.of("stack/flavours/real/cache/dragonfly.yaml"))
                .get(0);

        assertThat(dragonfly.textListAt("spec", "args")).anyMatch(argument -> argument.matches("--dbfilename=[^{}]+"));
    }
}
