package aeterna.chaos.model.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageIdsTest {
    @ParameterizedTest
    @CsvSource({
        "busybox, busybox:latest, library/busybox",
        "docker.io/library/busybox:1, busybox:1, library/busybox",
        "index.docker.io/team/app:1, team/app:1, team/app",
        "registry.k8s.io/pause:3.10, registry.k8s.io/pause:3.10, pause",
        "localhost:5000/a/b, localhost:5000/a/b:latest, a/b",
        "postgres:17@sha256:ab, postgres@sha256:ab, library/postgres"
    })
    void referencesHaveOneNormalFormAndAPathOnAMirror(String written, String normalized, String path) {
        assertThat(ImageReference.normalized(written)).isEqualTo(normalized);
        assertThat(ImageReference.parse(written).repository()).isEqualTo(path);
    }

    @ParameterizedTest
    @CsvSource({
        "app:dev, app:dev, first, false",
        "app:dev, app:dev, second, true",
        "app:1, app:2, second, true",
        "app:dev, db:dev, second, false",
        "app:0123456789ab, app:0123456789ab, second, false",
        "app:0123456789ab, app:0123456789ac, second, true",
        "app:0123456789ab-dirty, app:0123456789ab-dirty, second, true"
    })
    void buildsDifferUnlessTheirIdOrTheirSourceIsTheSame(String one, String other, String id, boolean differ) {
        assertThat(new ImageIds(Map.of(one, "first"))
                        .difference(new ImageIds(Map.of(other, id)))
                        .isPresent())
                .isEqualTo(differ);
    }
}
