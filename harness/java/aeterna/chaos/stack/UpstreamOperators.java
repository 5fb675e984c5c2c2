package aeterna.chaos.stack;

import aeterna.chaos.client.OperatorManifest;
import aeterna.chaos.stack.RealFlavours.UpstreamComponent;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The operators that must run before the components that use upstream's software. */
final class UpstreamOperators {
    private UpstreamOperators() {}

    /** @param real the ids of those components */
    static List<String> manifests(
            Supplier<StackManifests> manifests, RealFlavours upstream, Set<String> real, StackSettings settings) {
        return real.stream()
                .sorted()
                .map(upstream::get)
                .filter(component -> component.operator().isPresent())
                .map(component -> manifests.get().operator(component.id(), read(component, settings)))
                .toList();
    }

    private static String read(UpstreamComponent component, StackSettings settings) {
        return OperatorManifest.read(
                settings.operators()
                        .getOrDefault(component.id(), component.operator().orElseThrow()),
                component.images().entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getValue,
                                image -> StackManifests.image(settings.images(), RealFlavours.PREFIX + image.getKey())
                                        .reference())));
    }
}
