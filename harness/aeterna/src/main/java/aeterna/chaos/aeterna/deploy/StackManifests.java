package aeterna.chaos.aeterna.deploy;

import aeterna.chaos.cluster.ManifestTemplates;
import aeterna.chaos.manifest.KubernetesFields;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.stack.ComponentSpec;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.StackDefinition;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The stack's manifests, rendered for a profile and a choice of flavours.
 *
 * @param folder the directory {@code stack/}
 * @param components the component ids in deployment order, including those that are left out
 * @param real the components that run upstream's software
 * @param values the template values
 * @param replaced the objects that a release supplies instead, as {@code Kind/name}
 */
public record StackManifests(
        Path folder,
        List<String> components,
        Set<String> real,
        Profile profile,
        Map<String, String> values,
        Set<String> replaced) {
    private static final String BUILT = "/" + Image.Flavour.OFFLINE;

    /** Fills in for the images of a component that is left out. Its manifests are read, so that changes find them, but never applied. */
    private static final String NO_IMAGE = "left-out:0";

    public StackManifests {
        components = List.copyOf(components);
        real = Set.copyOf(real);
        values = Map.copyOf(values);
    }

    /**
     * Reads the manifests of a profile.
     *
     * @param images the stack's images by name, which determine the flavours
     */
    public static StackManifests of(
            StackDefinition definition, Path folder, Profile profile, Map<String, Image> images) {
        var components = definition.configuredBy(profile);
        var upstream = RealFlavours.read(folder);
        var real = real(upstream, images);
        var values = new TreeMap<>(profile.values());
        components.stream()
                .filter(component -> profile.leftOut().contains(component.id()))
                .flatMap(component -> imageNames(component, upstream))
                .forEach(name -> values.put("image." + name, NO_IMAGE));
        images.forEach((name, image) -> values.put("image." + name, image.reference()));
        // The upstream image replaces each of the component's substitute images.
        components.stream()
                .filter(component -> real.contains(component.id()))
                .forEach(component -> StackDefinition.replacedBy(component)
                        .forEach(name -> values.put(
                                "image." + name,
                                image(images, RealFlavours.PREFIX + component.id())
                                        .reference())));
        values.put("stack.leftOut", String.join(" ", new TreeSet<>(profile.leftOut())));
        values.put("stack.upstream", String.join(" ", software(upstream, images)));
        return new StackManifests(
                folder, components.stream().map(ComponentSpec::id).toList(), real, profile, values, Set.of());
    }

    /** These manifests without the objects that the release supplies, if there is one. */
    public StackManifests beside(Optional<AeternaRelease> release) {
        return release.isEmpty()
                ? this
                : new StackManifests(folder, components, real, profile, values, AeternaRelease.REPLACED);
    }

    private static Stream<String> imageNames(ComponentSpec component, RealFlavours upstream) {
        var upstreams = Stream.ofNullable(upstream.components().get(component.id()))
                .flatMap(software -> software.images().keySet().stream())
                .map(name -> RealFlavours.PREFIX + name);
        return Stream.concat(component.images().stream(), upstreams);
    }

    /** The components whose upstream images are among these. */
    public static Set<String> real(RealFlavours upstream, Map<String, Image> images) {
        return upstream.components().keySet().stream()
                .filter(id -> images.containsKey(RealFlavours.PREFIX + id))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Like {@link #real}, with a suffix for local builds, which may be of another release. */
    public static SortedSet<String> software(RealFlavours upstream, Map<String, Image> images) {
        return real(upstream, images).stream()
                .map(id -> images.get(RealFlavours.PREFIX + id).flavour() == Image.Flavour.REAL ? id : id + BUILT)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    public static Image image(Map<String, Image> images, String name) {
        var image = images.get(name);
        if (image == null) {
            throw new Problem("the stack has no image '" + name + "'", "Build it with `./chaos images`.");
        }
        return image;
    }

    /** The documents to apply: the filled templates, or one document per object if there are changes. */
    public List<String> texts() {
        if (changes().isEmpty()) {
            return written();
        }
        var fields = KubernetesFields.ofRelease();
        var absent = read(profile.leftOut().stream().map(this::part)).stream()
                .map(ManifestChange::id)
                .collect(Collectors.toSet());
        return objects().stream()
                .filter(object -> !absent.contains(ManifestChange.id(object)))
                .map(object -> fields.known(object).document())
                .toList();
    }

    /** The objects with all changes, including unknown fields and the components that are left out. */
    public List<Yaml> objects() {
        var objects = read(parts(components.stream()));
        for (var change : changes()) {
            objects = change.in(objects);
        }
        return objects.stream()
                .filter(object -> !replaced.contains(ManifestChange.id(object)))
                .toList();
    }

    private List<Yaml> read(Stream<Path> parts) {
        return parts.flatMap(part -> new ManifestTemplates(part).filledFiles(values).entrySet().stream())
                .flatMap(file -> Yaml.parseAll(name(file.getKey()), file.getValue()).stream())
                .toList();
    }

    private List<String> written() {
        return parts(components.stream().filter(id -> !profile.leftOut().contains(id)))
                .flatMap(part -> new ManifestTemplates(part).filled(values).stream())
                .toList();
    }

    private Stream<Path> parts(Stream<String> ids) {
        return Stream.concat(Stream.of(folder), ids.map(this::part));
    }

    /** A relative name, such as {@code stack/api/api.yaml}. */
    private String name(Path file) {
        return folder.getFileName() + "/" + folder.relativize(file);
    }

    private Path part(String component) {
        var upstream = folder.resolve("flavours/real").resolve(component);
        return real.contains(component) && Files.isDirectory(upstream) ? upstream : folder.resolve(component);
    }

    /** The flavours' changes, followed by the profile's. */
    private List<ManifestChange> changes() {
        var changes = new ArrayList<ManifestChange>();
        components.stream().filter(real::contains).forEach(component -> changes.addAll(ofFlavour(component)));
        profile.changes().stream()
                .map(ManifestChange::read)
                .filter(change -> change.isFor(real))
                .forEach(changes::add);
        return changes;
    }

    /** Applies {@code flavours/operators/<component>.yaml} to an operator's manifest. */
    String operator(String component, String manifest) {
        var documents = new ArrayList<>(List.of(manifest.split("\n---\n", -1)));
        for (var change : changes(folder.resolve("flavours/operators").resolve(component + ".yaml"))) {
            var place = documents.stream()
                    .filter(change::concerns)
                    .findFirst()
                    .map(documents::indexOf)
                    .orElseThrow(() -> change.misplaced(false));
            documents.set(
                    place,
                    change.in(Yaml.parseAll("operator of " + component, documents.get(place)))
                            .get(0)
                            .document());
        }
        return String.join("\n---\n", documents);
    }

    private List<ManifestChange> ofFlavour(String component) {
        return changes(folder.resolve("flavours/real").resolve(component + ".yaml"));
    }

    private List<ManifestChange> changes(Path file) {
        if (!Files.exists(file)) {
            return List.of();
        }
        try {
            return Yaml.parse(file.toString(), ManifestTemplates.fill(file.toString(), Files.readString(file), values))
                    .only(Set.of("changes"))
                    .get("changes")
                    .list()
                    .stream()
                    .map(ManifestChange::read)
                    .toList();
        } catch (IOException unreadable) {
            throw new IllegalStateException("cannot read " + file, unreadable);
        }
    }
}
