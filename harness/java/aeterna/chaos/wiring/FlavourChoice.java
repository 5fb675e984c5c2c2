package aeterna.chaos.wiring;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.client.OperatorManifest;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.image.Images;
import aeterna.chaos.image.Recipes;
import aeterna.chaos.model.Image;
import aeterna.chaos.model.Nearest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.RealFlavours;
import aeterna.chaos.stack.StackDefinition;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Which components run upstream's software.
 *
 * @param flavours {@code real}, {@code offline} or {@code auto}, by component; what is not said is the mode's to say
 * @param images other upstream images than those that are pinned, by name
 * @param operators other sources of the operators' manifests, URLs or files, by component
 */
public record FlavourChoice(Map<String, String> flavours, Map<String, String> images, Map<String, String> operators) {
    private static final String FLAVOUR = "chaos.flavour.";
    private static final String IMAGE = "chaos.image.";
    private static final String OPERATOR = "chaos.operator.";
    private static final List<String> KNOWN = List.of("auto", "real", "offline");

    public FlavourChoice {
        flavours = Map.copyOf(flavours);
        images = Map.copyOf(images);
        operators = Map.copyOf(operators);
    }

    /** Nothing is asked for. */
    public static FlavourChoice none() {
        return new FlavourChoice(Map.of(), Map.of(), Map.of());
    }

    /** The same with more of it. */
    public FlavourChoice with(FlavourChoice more) {
        return new FlavourChoice(
                both(flavours, more.flavours), both(images, more.images), both(operators, more.operators));
    }

    private static Map<String, String> both(Map<String, String> one, Map<String, String> other) {
        var both = new TreeMap<>(one);
        both.putAll(other);
        return both;
    }

    /** What {@code chaos.flavour.<component>}, {@code chaos.image.<name>} and {@code chaos.operator.<component>} say. */
    public static FlavourChoice of(Properties properties) {
        return new FlavourChoice(under(FLAVOUR, properties), under(IMAGE, properties), under(OPERATOR, properties));
    }

    private static Map<String, String> under(String prefix, Properties properties) {
        return properties.stringPropertyNames().stream()
                .filter(name -> name.startsWith(prefix))
                .collect(Collectors.toMap(name -> name.substring(prefix.length()), properties::getProperty));
    }

    /** Refuses components, flavours and images that do not exist. */
    public void check(RealFlavours upstream) {
        flavours.forEach((component, flavour) -> {
            upstream.get(component);
            if (!KNOWN.contains(flavour)) {
                throw new Problem(
                        "there is no flavour '" + flavour + "' of " + component, Nearest.remedy(flavour, KNOWN));
            }
        });
        operators.forEach((component, source) -> {
            if (upstream.get(component).operator().isEmpty()) {
                throw new Problem("the component " + component + " has no operator", "Leave out its --operator.");
            }
            OperatorManifest.check(source);
        });
        images.forEach((name, reference) -> {
            if (!upstream.imageNames().contains(name)) {
                throw new Problem(
                        "there is no upstream image '" + name + "'", Nearest.remedy(name, upstream.imageNames()));
            }
            if (!RealFlavours.isPinned(reference)) {
                throw new Problem(
                        "'" + reference + "' is no image for " + name + " that stays the same",
                        "Name it with its tag, such as registry/name:1.2; 'latest' is none.");
            }
        });
    }

    /** Where upstream images come from. */
    @FunctionalInterface
    public interface Source {
        /** Those of them that are in the engine now. */
        Set<String> obtain(Collection<String> references);

        /** Builds the images of those recipes; what each is called in the engine then, by recipe. Else their names alone. */
        default Map<String, String> build(Collection<String> recipes) {
            return recipes.stream().collect(Collectors.toMap(recipe -> recipe, recipe -> recipe));
        }

        /** The images that an operator's manifest names; throws a {@link Problem} when it cannot be had. */
        default Set<String> namedBy(String manifest) {
            return Set.of();
        }
    }

    /**
     * Whose software the components run.
     *
     * @param images of the components that run upstream's software, by the names that the stack knows them by
     * @param obstacles why upstream's own images are not taken, by component
     */
    public record ChosenFlavours(Map<String, Image> images, SortedMap<String, String> obstacles) {}

    /**
     * Decides for every component that has an upstream flavour.
     *
     * @param profileWants flavours that the profile demands, by component
     * @throws Problem when one that was asked for cannot be had
     */
    public ChosenFlavours decide(
            RealFlavours upstream, ImageMode mode, Map<String, String> profileWants, Source source) {
        check(upstream);
        return choose(upstream, mode, profileWants, source);
    }

    private ChosenFlavours choose(
            RealFlavours upstream, ImageMode mode, Map<String, String> profileWants, Source source) {
        var wanted = new TreeMap<String, String>();
        upstream.components().forEach((id, component) -> wanted.put(id, wish(component, mode, profileWants)));
        var obstacles = new TreeMap<String, String>();
        upstream.components()
                .forEach((id, upstreamComponent) -> upstreamComponent
                        .onlyWhenAsked()
                        .filter(why -> wanted.get(id).equals("auto"))
                        .ifPresent(why -> obstacles.put(id, "upstream's is run only when asked for: " + why)));
        var candidates = wanted.keySet().stream()
                .filter(id -> !wanted.get(id).equals("offline") && !obstacles.containsKey(id))
                .map(upstream::get)
                .toList();
        var there = source.obtain(candidates.stream()
                .flatMap(one -> pinned(one).values().stream())
                .collect(Collectors.toCollection(TreeSet::new)));
        var chosen = new TreeMap<String, Map<String, Image>>();
        for (var upstreamComponent : candidates) {
            whole(upstreamComponent, there, source, why -> obstacles.put(upstreamComponent.id(), why))
                    .ifPresent(whole -> chosen.put(upstreamComponent.id(), whole));
        }
        obstacles.keySet().stream()
                .filter(id -> wanted.get(id).equals("real"))
                .findFirst()
                .ifPresent(id -> {
                    throw new Problem(
                            "the component " + id + " cannot run upstream's images: " + obstacles.get(id),
                            "Load what is missing (docker load), name another image (--image NAME=REFERENCE) or"
                                    + " manifest (--operator "
                                    + id + "=FILE), or let its images be built here (--flavour " + id + "=auto).");
                });
        upstream.components().values().stream()
                .filter(upstreamComponent -> !chosen.containsKey(upstreamComponent.id()))
                .filter(upstreamComponent -> !upstreamComponent.built().isEmpty())
                .forEach(upstreamComponent -> chosen.put(upstreamComponent.id(), built(upstreamComponent, source)));
        var all = new LinkedHashMap<String, Image>();
        chosen.values().forEach(whole -> whole.values().forEach(image -> all.put(image.name(), image)));
        return new ChosenFlavours(all, obstacles);
    }

    private Map<String, String> pinned(RealFlavours.UpstreamComponent upstreamComponent) {
        var references = new TreeMap<>(upstreamComponent.images());
        references.replaceAll(images::getOrDefault);
        return references;
    }

    /**
     * All images that a component runs, by name: the pinned ones, and those that its operator's manifest names beside them.
     *
     * @param obstacle hears why there are none. A pull that fails is no obstacle: it ends the command
     */
    private Optional<Map<String, Image>> whole(
            RealFlavours.UpstreamComponent upstreamComponent,
            Set<String> there,
            Source source,
            Consumer<String> obstacle) {
        var whole = pinned(upstreamComponent);
        if (lacks(whole.values(), there, obstacle)) {
            return Optional.empty();
        }
        var beside = new TreeSet<String>();
        try {
            upstreamComponent
                    .operator()
                    .ifPresent(usual ->
                            beside.addAll(source.namedBy(operators.getOrDefault(upstreamComponent.id(), usual))));
        } catch (Problem noManifest) {
            obstacle.accept(noManifest.getMessage());
            return Optional.empty();
        }
        beside.removeAll(upstreamComponent.images().values());
        if (!beside.isEmpty() && lacks(beside, source.obtain(beside), obstacle)) {
            return Optional.empty();
        }
        beside.forEach(image -> whole.put(image, image));
        return Optional.of(named(whole, Image.Flavour.REAL));
    }

    /** The same software as upstream's images have, built from its own source. */
    private static Map<String, Image> built(RealFlavours.UpstreamComponent upstreamComponent, Source source) {
        var built = source.build(new TreeSet<>(upstreamComponent.built().values()));
        var references = new TreeMap<String, String>();
        upstreamComponent.built().forEach((name, recipe) -> references.put(name, built.get(recipe)));
        return named(references, Image.Flavour.OFFLINE);
    }

    private static Map<String, Image> named(Map<String, String> references, Image.Flavour flavour) {
        var images = new TreeMap<String, Image>();
        references.forEach(
                (name, reference) -> images.put(name, new Image(RealFlavours.PREFIX + name, flavour, reference)));
        return images;
    }

    private static boolean lacks(Collection<String> wanted, Set<String> there, Consumer<String> obstacle) {
        var missing = new TreeSet<>(wanted);
        missing.removeAll(there);
        if (!missing.isEmpty()) {
            obstacle.accept(String.join(" and ", missing) + (missing.size() == 1 ? " is" : " are")
                    + " neither in the engine nor to be pulled");
        }
        return !missing.isEmpty();
    }

    /** Whether that component is explicitly asked to run upstream's images. */
    boolean asksForUpstream(RealFlavours.UpstreamComponent component, ImageMode mode, Profile profile) {
        return wish(component, mode, profile.flavours()).equals("real");
    }

    private String wish(RealFlavours.UpstreamComponent upstream, ImageMode mode, Map<String, String> profileWants) {
        var component = upstream.id();
        var said = Optional.ofNullable(flavours.get(component));
        var demanded = profileWants.get(component);
        if (demanded != null) {
            if (said.filter(flavour -> !flavour.equals("auto") && !flavour.equals(demanded))
                    .isPresent()) {
                throw new Problem("the profile only has " + component + " as " + demanded, "Leave out its flavour.");
            }
            return demanded;
        }
        // --images real asks for no component by name.
        boolean unasked = mode == ImageMode.REAL && upstream.onlyWhenAsked().isPresent();
        return said.orElse((unasked ? ImageMode.AUTO : mode).toString());
    }

    /**
     * Every image of a stack: upstream's where they are chosen, ours for the rest; all of them are in the engine then.
     *
     * @param beforeBuilding called when it is known whose software runs, and that it can be had
     */
    Map<String, Image> ensure(
            Path stack, Images images, ImageMode mode, Profile profile, Runnable beforeBuilding, Progress progress) {
        var wanted = new LinkedHashSet<String>();
        return all(
                stack,
                mode,
                profile,
                new Source() {
                    @Override
                    public Set<String> obtain(Collection<String> references) {
                        return references.isEmpty() ? Set.of() : images.obtain(references, true, progress);
                    }

                    @Override
                    public Map<String, String> build(Collection<String> recipes) {
                        wanted.addAll(recipes);
                        return tags(recipes, images.recipes());
                    }

                    @Override
                    public Set<String> namedBy(String manifest) {
                        try {
                            return OperatorManifest.images(manifest);
                        } catch (Problem away) {
                            progress.tell(
                                    "upstream's operator is not used: " + away.getMessage() + ". " + away.remedy());
                            throw away;
                        }
                    }
                },
                names -> {
                    beforeBuilding.run();
                    wanted.addAll(names);
                    var there = new LinkedHashMap<>(images.ensure(wanted, progress));
                    there.keySet().retainAll(names);
                    return there;
                });
    }

    private static Map<String, String> tags(Collection<String> recipes, Recipes ours) {
        return recipes.stream()
                .collect(Collectors.toMap(
                        recipe -> recipe, recipe -> ours.get(recipe).tag()));
    }

    /** The same by name alone, whether they are there or not: upstream's where that is asked for, ours for the rest. */
    Map<String, Image> named(Path stack, Recipes ours, ImageMode mode, Profile profile) {
        return named(stack, ours, mode == ImageMode.AUTO ? ImageMode.OFFLINE : mode, profile, Set::copyOf);
    }

    /**
     * The same as it would be decided with some upstream images.
     *
     * @param there which of several can be had
     */
    Map<String, Image> named(
            Path stack,
            Recipes ours,
            ImageMode mode,
            Profile profile,
            Function<Collection<String>, Set<String>> there) {
        return all(
                stack,
                mode,
                profile,
                new Source() {
                    @Override
                    public Set<String> obtain(Collection<String> references) {
                        return there.apply(references);
                    }

                    @Override
                    public Map<String, String> build(Collection<String> recipes) {
                        return tags(recipes, ours);
                    }
                },
                names -> names.stream()
                        .collect(Collectors.toMap(
                                name -> name,
                                name -> new Image(
                                        name,
                                        Image.Flavour.OFFLINE,
                                        ours.get(name).tag()))));
    }

    private Map<String, Image> all(
            Path stack,
            ImageMode mode,
            Profile profile,
            Source source,
            Function<List<String>, Map<String, Image>> ours) {
        var upstream = RealFlavours.read(stack);
        check(upstream);
        var deployed = new TreeMap<>(upstream.components());
        deployed.keySet().removeAll(profile.leftOut());
        var real = choose(new RealFlavours(deployed), mode, profile.flavours(), source)
                .images();
        var ids = upstream.components().keySet().stream()
                .filter(id -> real.containsKey(RealFlavours.PREFIX + id))
                .collect(Collectors.toSet());
        var all = new LinkedHashMap<>(
                ours.apply(StackDefinition.images(AeternaStack.DEFINITION.deployedBy(profile), ids)));
        all.putAll(real);
        return all;
    }
}
