package aeterna.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.stack.Profile;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A profile's values are part of a checksum. */
class ProfileChecksumTest {
    @Test
    void aChangedValueOfTheProfileStartsTheCachesPodsAnew() {
        var profile = Profile.read(Path.of("stack"), "recommended");
        var before = cache(profile);

        assertThat(before).contains(ConfigurationChecksum.CHECKSUM);
        assertThat(cache(profile.with("cache.maxMemory", "17mb"))).isNotEqualTo(before);
        assertThat(cache(profile.with("api.startDelay", "17s"))).isEqualTo(before);
    }

    private static String cache(Profile profile) {
        var values = new TreeMap<>(profile.values());
        values.putAll(Map.of("image.redis", "redis:1", "image.dragonfly-operator", "operator:1"));
        var annotated = ConfigurationChecksum.annotate(new ManifestTemplates(Path.of("stack/cache")).filled(values));
        return annotated.get(0).substring(annotated.get(0).indexOf("kind: StatefulSet"));
    }
}
