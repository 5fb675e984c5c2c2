package aeterna.chaos.aeterna.plan;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.aeterna.deploy.RealFlavours;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.image.Images.ImageAvailability;
import aeterna.chaos.image.Recipe;
import aeterna.chaos.image.Recipes;
import aeterna.chaos.plan.FlavourChoice;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The flavour that each component of the built-in stack would run if it were deployed now, with the reason. */
public final class FlavourOutlook {
    private FlavourOutlook() {}

    /**
     * One line for each component, in deployment order.
     *
     * @param stack the directory {@code stack/}
     * @param availability finds where upstream images are available; called once
     */
    public static Map<String, String> of(
            Path stack, Recipes ours, Function<Collection<String>, Map<String, ImageAvailability>> availability) {
        var upstream = RealFlavours.read(stack);
        var references = new TreeSet<String>();
        upstream.components()
                .values()
                .forEach(component -> references.addAll(component.images().values()));
        var ids = AeternaStack.DEFINITION.ids();
        ids.stream()
                .filter(id -> !upstream.components().containsKey(id))
                .forEach(id -> image(ours, id).real().ifPresent(references::add));
        var found = availability.apply(references);
        var chosenFlavours = FlavourResolver.of(FlavourChoice.none())
                .decide(
                        upstream,
                        ImageMode.AUTO,
                        Map.of(),
                        wanted -> wanted.stream()
                                .filter(reference -> found.get(reference) != ImageAvailability.NOWHERE)
                                .collect(Collectors.toSet()));
        var outlook = new LinkedHashMap<String, String>();
        for (var id : ids) {
            var component = upstream.components().get(id);
            if (component == null) {
                outlook.put(
                        id,
                        image(ours, id)
                                .real()
                                .map(reference -> found.get(reference) == ImageAvailability.NOWHERE
                                        ? "offline: " + reference + " is not in Docker and cannot be pulled"
                                        : real(Set.of(reference), found))
                                .orElse("offline: no upstream image exists"));
            } else if (chosenFlavours.obstacles().containsKey(id)) {
                outlook.put(id, "offline: " + chosenFlavours.obstacles().get(id));
            } else {
                outlook.put(id, real(component.images().values(), found));
            }
        }
        return outlook;
    }

    private static Recipe image(Recipes ours, String component) {
        return ours.get(AeternaStack.DEFINITION.component(component).images().get(0));
    }

    private static String real(Collection<String> references, Map<String, ImageAvailability> found) {
        var away = references.stream()
                .filter(reference -> found.get(reference) != ImageAvailability.ENGINE)
                .sorted()
                .toList();
        return away.isEmpty() ? "real: already in Docker" : "real: will pull " + String.join(" and ", away);
    }
}
