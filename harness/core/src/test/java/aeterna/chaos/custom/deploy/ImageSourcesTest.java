package aeterna.chaos.custom.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.custom.deploy.ImageSources.ImageSource;
import aeterna.chaos.custom.deploy.ImageSources.ImageState;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.image.Images;
import aeterna.chaos.image.Images.ImageAvailability;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageSourcesTest {
    @ParameterizedTest
    @CsvSource({
        "app:1, ENGINE, PRESENT, in Docker",
        "app:1, REGISTRY, PULLED, registry",
        "app:1, NOWHERE, MISSING, does not answer",
        "busybox:1.37.0, REGISTRY, PULLED, registry",
        "busybox:1.37.0, NOWHERE, REPLACED, local build busybox",
        "busybox:latest, NOWHERE, MISSING, can replace busybox:1.37.0"
    })
    void onlyAnUnavailableImageWithTheSameTagIsReplaced(
            String reference, ImageAvailability where, ImageState state, String detail, @TempDir Path cache) {
        var images =
                Images.of(Path.of(""), ImageMode.AUTO, new FakePrograms(), Map.of("XDG_CACHE_HOME", cache.toString()));
        var sources = new ImageSources(
                new LocalBuilds(images, ImageMode.AUTO, any -> Optional.empty()), new CustomManifests(List.of()));

        ImageSource source =
                sources.all(Set.of(reference), Map.of(reference, where)).get(0);

        assertThat(source.state()).isEqualTo(state);
        assertThat(source.detail()).contains(detail);
    }
}
