package aeterna.chaos.audit.kubernetes.pods;

import aeterna.chaos.audit.Manifests;
import aeterna.chaos.manifest.DataStore;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.model.testbed.ImageReference;
import aeterna.chaos.yaml.Yaml;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognises the values that change with each release: version labels, and the images of the long-running workloads with their tags. */
public final class ReleaseVersions {
    private static final Pattern LABEL = Pattern.compile("(?i)(.*/)?(chart|(app|chart)?[-_.]?version)");

    /** A value such as {@code v1} names a variant that stays, as in Istio. */
    private static final Pattern RELEASE = Pattern.compile("\\d++(\\.\\d++)++|\\b(?=\\d*+[a-f])[0-9a-f]{7,40}$");

    /** Names have dashes in place of dots. */
    private static final Pattern NUMBER = Pattern.compile("\\d++([.-]\\d++)++|\\b[0-9a-f]{7,40}\\b");

    private final Set<String> versions = new HashSet<>();
    private final Set<String> images = new HashSet<>();

    public ReleaseVersions(Manifests manifests) {
        for (var object : manifests.objects()) {
            object.textsAt("metadata", "labels")
                    .forEach((key, value) -> ofLabel(key, value).forEach(versions::add));
        }
        manifests.podControllers().stream()
                .filter(PodController::isLongRunning)
                .flatMap(pods -> pods.containers().stream())
                // A store's version does not follow the application's releases.
                .filter(container -> DataStore.named(container).isEmpty())
                .flatMap(container -> container.textAt("image").stream())
                .forEach(image -> {
                    images.add(image);
                    releasesIn(ImageReference.parse(image).tag()).forEach(versions::add);
                });
    }

    /** The versions in a label's value; none unless its key names a version or a chart. */
    public static Stream<String> ofLabel(String key, String value) {
        return LABEL.matcher(key).matches() ? releasesIn(value) : Stream.empty();
    }

    private static Stream<String> releasesIn(String text) {
        return RELEASE.matcher(text).results().map(MatchResult::group);
    }

    /** Whether a text contains one of the versions. */
    public boolean isIn(String text) {
        return NUMBER.matcher(text)
                .results()
                .anyMatch(found -> versions.contains(found.group().replace('-', '.')));
    }

    /** The first value at any depth that is a version label, one of the images, or a text with one of the versions. */
    public Optional<Yaml> in(Yaml value) {
        var labels = KubeObjects.fields(value)
                .filter(field -> field.getValue().textAt().stream()
                        .anyMatch(
                                text -> ofLabel(field.getKey(), text).findAny().isPresent()))
                .map(field -> field.getValue());
        var texts = value.descendants()
                .filter(one -> one.textAt()
                        .filter(text -> images.contains(text) || isIn(text))
                        .isPresent());
        return Stream.concat(labels, texts).findFirst();
    }
}
