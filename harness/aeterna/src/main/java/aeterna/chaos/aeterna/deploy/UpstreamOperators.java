package aeterna.chaos.aeterna.deploy;

import aeterna.chaos.aeterna.deploy.RealFlavours.UpstreamComponent;
import aeterna.chaos.stack.StackSettings;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The operators that must run before the components that use upstream's software. */
public final class UpstreamOperators {
    private UpstreamOperators() {}

    /** Their manifests, with the stack's images and the profile's settings. */
    public static List<String> manifests(StackManifests manifests, RealFlavours upstream, StackSettings settings) {
        return manifests.real().stream()
                .sorted()
                .map(upstream::get)
                .filter(component -> component.operator().isPresent())
                .map(component -> manifests.operator(component.id(), read(upstream, component, settings)))
                .toList();
    }

    private static String read(RealFlavours upstream, UpstreamComponent component, StackSettings settings) {
        return OperatorManifest.of(upstream)
                .read(
                        StackSources.of(settings)
                                .operators()
                                .getOrDefault(
                                        component.id(), component.operator().orElseThrow()),
                        component.images().entrySet().stream()
                                .collect(Collectors.toMap(
                                        Map.Entry::getValue,
                                        image -> StackManifests.image(
                                                        settings.images(), RealFlavours.PREFIX + image.getKey())
                                                .reference())));
    }
}
