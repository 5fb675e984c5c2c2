package aeterna.chaos.model.results;

import aeterna.chaos.model.Setting;
import java.util.List;
import java.util.Set;

/**
 * The substitutes that a run or a baseline was measured with.
 *
 * @param names as {@code ExperimentConditions.substitutes()} has them
 * @param components those that were deployed
 */
public record Substitutes(List<String> names, Set<String> components) {
    /** The one substitute that belongs to the testbed, and not to a component. */
    public static final String NODE_IMAGE = "node image";

    /** The name prefix of a custom stack's image that a local build replaced. Older baselines lack these, so they are not compared. */
    public static final String REPLACED_IMAGE = "image ";

    public Substitutes {
        names = List.copyOf(names);
        components = Set.copyOf(components);
    }

    public static Substitutes of(Setting setting) {
        return new Substitutes(
                setting.conditions().substitutes(), setting.flavours().keySet());
    }

    /** The substitutes that {@code other} did not use. If it deployed fewer components, only the node image is compared. */
    public List<String> lackedBy(Substitutes other) {
        return names.stream()
                .filter(name -> !name.startsWith(REPLACED_IMAGE))
                .filter(name -> !other.names.contains(name))
                .filter(name -> name.equals(NODE_IMAGE) || other.components.containsAll(components))
                .toList();
    }
}
