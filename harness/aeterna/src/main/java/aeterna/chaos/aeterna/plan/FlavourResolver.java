package aeterna.chaos.aeterna.plan;

import aeterna.chaos.aeterna.deploy.OperatorManifest;
import aeterna.chaos.aeterna.deploy.RealFlavours;
import aeterna.chaos.aeterna.deploy.RealFlavours.UpstreamComponent;
import aeterna.chaos.aeterna.deploy.StackManifests;
import aeterna.chaos.format.Nearest;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.image.Recipes;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.plan.FlavourChoice;
import aeterna.chaos.plan.PlanContext;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.StackDefinition;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Decides which components of a stack run upstream images, and which run images that are built here.
 *
 * @param flavours {@code real}, {@code offline} or {@code auto}, by component; the image mode decides for the others
 * @param images replacements for the pinned upstream images, by name
 * @param operators URLs or files that replace the operators' manifests, by component
 */
public record FlavourResolver(Map<String, String> flavours, Map<String, String> images, Map<String, String> operators) {
    private static final List<String> KNOWN = List.of("auto", "real", "offline");

    public FlavourResolver {
        flavours = Map.copyOf(flavours);
        images = Map.copyOf(images);
        operators = Map.copyOf(operators);
    }

    public static FlavourResolver of(FlavourChoice choice) {
        return new FlavourResolver(choice.flavours(), choice.images(), choice.operators());
    }

    /** Refuses components, flavours and images that do not exist. */
    public void check(RealFlavours upstream) {
        flavours.forEach((component, flavour) -> {
            if (hasNamedImage(upstream.get(component)) && flavour.equals("offline")) {
                throw new Problem(
                        "--flavor " + component + "=offline would ignore the image that is specified for " + component,
                        "Remove --flavor, or remove --image or --chart.");
            }
            if (!KNOWN.contains(flavour)) {
                throw new Problem("unknown flavour '" + flavour + "' for " + component, Nearest.remedy(flavour, KNOWN));
            }
        });
        operators.forEach((component, source) -> {
            if (upstream.get(component).operator().isEmpty()) {
                throw new Problem("the component " + component + " has no operator", "Remove its --operator option.");
            }
            OperatorManifest.check(source);
        });
        images.forEach((name, reference) -> {
            if (!upstream.imageNames().contains(name)) {
                throw new Problem("unknown upstream image '" + name + "'", Nearest.remedy(name, upstream.imageNames()));
            }
            if (!RealFlavours.isPinned(reference)) {
                throw new Problem(
                        "the image '" + reference + "' for " + name + " is not pinned",
                        "Specify a tag other than 'latest', such as registry/name:1.2.");
            }
        });
    }

    /** Where upstream images come from. */
    @FunctionalInterface
    public interface Source {
        /** Pulls the images where possible, and returns those that are in Docker afterwards. */
        Set<String> obtain(Collection<String> references);

        /** Builds the images, and returns their references by recipe. By default it builds nothing and returns the recipes' names. */
        default Map<String, String> build(Collection<String> recipes) {
            return recipes.stream().collect(Collectors.toMap(recipe -> recipe, recipe -> recipe));
        }

        /** The images that an operator's manifest names; throws a {@link Problem} if the manifest is unavailable. */
        default Set<String> namedBy(String manifest) {
            return Set.of();
        }
    }

    /**
     * The chosen images.
     *
     * @param images the images of the components that run upstream software, by their names in the stack
     * @param obstacles why the upstream images are not used, by component
     */
    public record ChosenFlavours(Map<String, Image> images, SortedMap<String, String> obstacles) {}

    /**
     * Decides for every component that has an upstream flavour.
     *
     * @param profileWants the flavours that the profile requires, by component
     * @throws Problem if a requested upstream image is unavailable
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
                .forEach((id, component) -> component
                        .onlyWhenAsked()
                        .filter(why -> wanted.get(id).equals("auto"))
                        .ifPresent(why -> obstacles.put(id, "the upstream image runs only on request: " + why)));
        var candidates = wanted.keySet().stream()
                .filter(id -> !wanted.get(id).equals("offline") && !obstacles.containsKey(id))
                .map(upstream::get)
                .toList();
        var there = source.obtain(candidates.stream()
                .flatMap(one -> pinned(one).values().stream())
                .collect(Collectors.toCollection(TreeSet::new)));
        var chosen = new TreeMap<String, Map<String, Image>>();
        for (var component : candidates) {
            whole(component, there, source, why -> obstacles.put(component.id(), why))
                    .ifPresent(whole -> chosen.put(component.id(), whole));
        }
        obstacles.keySet().stream()
                .filter(id -> wanted.get(id).equals("real"))
                .findFirst()
                .ifPresent(id -> {
                    throw new Problem(
                            "the component " + id + " cannot run upstream images: " + obstacles.get(id),
                            "Load the missing images (docker load), specify another image (--image NAME=REFERENCE) or manifest (--operator "
                                    + id + "=FILE), or build the images locally (--flavor " + id + "=auto"
                                    + (hasNamedImage(upstream.get(id)) ? ", without --image" : "") + ").");
                });
        upstream.components().values().stream()
                .filter(component -> !chosen.containsKey(component.id()))
                .filter(component -> !component.built().isEmpty())
                .forEach(component -> chosen.put(component.id(), built(component, source)));
        var all = new LinkedHashMap<String, Image>();
        chosen.values().forEach(whole -> whole.values().forEach(image -> all.put(image.name(), image)));
        return new ChosenFlavours(all, obstacles);
    }

    private Map<String, String> pinned(UpstreamComponent component) {
        var references = new TreeMap<>(component.images());
        references.replaceAll(images::getOrDefault);
        return references;
    }

    /**
     * All images of a component by name, including those that only its operator's manifest names.
     *
     * @param obstacle receives the reason if they are unavailable. A failed pull or download throws instead
     */
    private Optional<Map<String, Image>> whole(
            UpstreamComponent component, Set<String> there, Source source, Consumer<String> obstacle) {
        var whole = pinned(component);
        if (lacks(whole.values(), there, obstacle)) {
            return Optional.empty();
        }
        var beside = new TreeSet<String>();
        component
                .operator()
                .ifPresent(usual -> beside.addAll(source.namedBy(operators.getOrDefault(component.id(), usual))));
        beside.removeAll(component.images().values());
        if (!beside.isEmpty() && lacks(beside, source.obtain(beside), obstacle)) {
            return Optional.empty();
        }
        beside.forEach(image -> whole.put(image, image));
        return Optional.of(named(whole, Image.Flavour.REAL));
    }

    /** Builds upstream's software from source. */
    private static Map<String, Image> built(UpstreamComponent component, Source source) {
        var built = source.build(new TreeSet<>(component.built().values()));
        var references = new TreeMap<String, String>();
        component.built().forEach((name, recipe) -> references.put(name, built.get(recipe)));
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
                    + " not in Docker and cannot be pulled");
        }
        return !missing.isEmpty();
    }

    /** Whether the user has named one of the component's images, which then must run. */
    boolean hasNamedImage(UpstreamComponent component) {
        return !Collections.disjoint(component.images().keySet(), images.keySet());
    }

    /** Whether upstream images are explicitly requested for the component. */
    public boolean asksForUpstream(UpstreamComponent component, ImageMode mode, Profile profile) {
        return wish(component, mode, profile.flavours()).equals("real");
    }

    private String wish(UpstreamComponent upstream, ImageMode mode, Map<String, String> profileWants) {
        var component = upstream.id();
        var said = hasNamedImage(upstream) ? Optional.of("real") : Optional.ofNullable(flavours.get(component));
        var required = profileWants.get(component);
        if (required != null) {
            if (said.filter(flavour -> !flavour.equals("auto") && !flavour.equals(required))
                    .isPresent()) {
                throw new Problem(
                        "the profile requires the flavour " + required + " for " + component,
                        "Remove its --flavor, --image or --chart option.");
            }
            return required;
        }
        // --image-source real does not count as an explicit request for a component.
        boolean unasked = mode == ImageMode.REAL && upstream.onlyWhenAsked().isPresent();
        return said.orElse((unasked ? ImageMode.AUTO : mode.forImage(component)).toString());
    }

    /** Pulls or builds every image of a stack, and returns the images by name. */
    public Map<String, Image> ensure(
            StackDefinition definition, PlanContext context, Profile profile, Progress progress) {

        var images = context.images();
        var resolver = images.resolver();
        var wanted = new LinkedHashSet<String>();
        var chosen = all(
                definition,
                AeternaProvider.directory(context.home()),
                context.mode(),
                profile,
                new Source() {
                    @Override
                    public Set<String> obtain(Collection<String> references) {
                        // An image that the user has named is never replaced by a local build.
                        var named = references.stream()
                                .filter(images()::containsValue)
                                .toList();
                        named.forEach(reference -> resolver.obtain(reference, false, progress));
                        var others = references.stream()
                                .filter(reference -> !named.contains(reference))
                                .toList();
                        var there = new TreeSet<>(
                                others.isEmpty() ? Set.<String>of() : images.obtain(others, true, progress));
                        // Refuses another architecture before a testbed is created.
                        there.forEach(resolver::id);
                        there.addAll(named);
                        return there;
                    }

                    @Override
                    public Map<String, String> build(Collection<String> recipes) {
                        wanted.addAll(recipes);
                        return tags(recipes, images.recipes());
                    }

                    @Override
                    public Set<String> namedBy(String manifest) {
                        return OperatorManifest.of(RealFlavours.read(AeternaProvider.directory(context.home())))
                                .images(manifest);
                    }
                },
                names -> {
                    wanted.addAll(names);
                    var there = new LinkedHashMap<>(images.ensure(wanted, progress));
                    there.keySet().retainAll(names);
                    return there;
                });
        return resolver.resolve(chosen);
    }

    private static Map<String, String> tags(Collection<String> recipes, Recipes ours) {
        return recipes.stream()
                .collect(Collectors.toMap(
                        recipe -> recipe, recipe -> ours.get(recipe).tag()));
    }

    /** The images without contacting Docker or a registry: upstream images only where they are explicitly requested. */
    public Map<String, Image> named(StackDefinition definition, PlanContext context, Profile profile) {
        var mode = context.mode() == ImageMode.REAL ? ImageMode.REAL : ImageMode.OFFLINE;
        return named(
                definition,
                AeternaProvider.directory(context.home()),
                context.images().recipes(),
                mode,
                profile,
                Set::copyOf);
    }

    /**
     * The images that would be chosen; nothing is pulled or built.
     *
     * @param there selects the upstream images that are available
     */
    public Map<String, Image> named(
            StackDefinition definition,
            Path stack,
            Recipes ours,
            ImageMode mode,
            Profile profile,
            Function<Collection<String>, Set<String>> there) {
        return all(
                definition,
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
                        .map(name -> new Image(
                                name, Image.Flavour.OFFLINE, ours.get(name).tag()))
                        .collect(Collectors.toMap(Image::name, image -> image)));
    }

    private Map<String, Image> all(
            StackDefinition definition,
            Path stack,
            ImageMode mode,
            Profile profile,
            Source source,
            Function<List<String>, Map<String, Image>> ours) {
        var upstream = RealFlavours.read(stack);
        check(upstream);
        var deployed = new TreeMap<>(upstream.components());
        deployed.keySet().removeAll(profile.leftOut());
        var real = choose(new RealFlavours(deployed, Map.of()), mode, profile.flavours(), source)
                .images();
        var ids = StackManifests.real(upstream, real);
        var all = new LinkedHashMap<>(ours.apply(StackDefinition.images(definition.deployedBy(profile), ids)));
        all.putAll(real);
        return all;
    }
}
