package aeterna.chaos.manifest.gitops;

import aeterna.chaos.manifest.ArgoHooks;
import aeterna.chaos.manifest.ChartCapabilities;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.ManifestFiles;
import aeterna.chaos.manifest.RenderCommand;
import aeterna.chaos.manifest.SourceFormat;
import aeterna.chaos.process.Programs;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Replaces the HelmReleases, Kustomizations and Applications of one source with what they name. Each instance is used once. */
public final class GitOps {
    private static final String RELEASE = "HelmRelease.helm.toolkit.fluxcd.io";
    private static final String KUSTOMIZATION = "Kustomization.kustomize.toolkit.fluxcd.io";
    private static final String APPLICATION = "Application.argoproj.io";
    private static final String APPLICATION_SET = "ApplicationSet.argoproj.io";
    private static final Pattern IMAGE = Pattern.compile("(?:([^=]+)=)?(.+?)(?::([\\w.-]+))?(?:@(.+))?");

    private final Checkout checkout;
    private final Programs programs;
    private final Predicate<Path> wanted;
    private final FluxObjects flux;
    private final List<Yaml> seen = new ArrayList<>();
    private final Set<String> followed = new HashSet<>();
    private final List<GitOpsPart.NamedChart> charts = new ArrayList<>();
    private final List<GitOpsPart> parts = new ArrayList<>();

    /**
     * What replaces the values that only production has.
     *
     * @param guessing whether a missing value is guessed and added, instead of being an error
     */
    public record TestInputs(
            Map<String, String> variables, Map<String, Map<String, String>> secrets, boolean guessing) {
        public static TestInputs guessed() {
            return new TestInputs(new TreeMap<>(), new TreeMap<>(), true);
        }
    }

    /** @param wanted the directories of manifests that are read, if an object names them */
    public GitOps(Checkout checkout, Programs programs, TestInputs inputs, Predicate<Path> wanted) {
        this.checkout = checkout;
        this.programs = programs;
        this.wanted = wanted;
        flux = new FluxObjects(checkout, seen, inputs);
    }

    /** Whether an object tells Flux or Argo CD to deploy something. */
    public static boolean deploys(Yaml object) {
        return Set.of(RELEASE, KUSTOMIZATION, APPLICATION, APPLICATION_SET).contains(KubeObjects.type(object));
    }

    private static boolean isFlux(Yaml object) {
        return KubeObjects.group(object).endsWith(".toolkit.fluxcd.io");
    }

    /** Whether the checkout's start has such an object. Kustomize runs only in a repository that mentions one. */
    public boolean isNeeded(Yaml place) {
        if (SourceFormat.of(checkout.start()) == SourceFormat.MANIFESTS) {
            var own = ManifestFiles.in(checkout.start()).objects();
            if (!own.isEmpty()) {
                return own.stream().anyMatch(GitOps::deploys);
            }
        }
        return (checkout.mentions(".toolkit.fluxcd.io/v") || checkout.mentions("argoproj.io/v"))
                && read(checkout.start(), place).stream().anyMatch(GitOps::deploys);
    }

    /** The parts of the checkout's start, in the order of their deployment. */
    public List<GitOpsPart> parts(Yaml place) {
        var objects = read(checkout.start(), place);
        add(
                place,
                Optional.empty(),
                objects.stream().anyMatch(GitOps::isFlux) ? substituted(objects, Map.of()) : objects,
                false);
        if (!parts.isEmpty()) {
            parts.add(parts.remove(parts.size() - 1).asLast());
        }
        return parts;
    }

    /** The parts of one object, which may refer to the others. */
    public List<GitOpsPart> parts(Yaml owner, List<Yaml> others) {
        seen.addAll(others);
        follow(isFlux(owner) ? flux.substituted(owner, Map.of()) : owner, Optional.empty(), List.of(), false);
        return parts;
    }

    /** The directories of the repository's own charts that the parts use. */
    public List<Path> localCharts() {
        return Stream.concat(charts.stream(), parts.stream().flatMap(part -> part.chart().stream()))
                .filter(chart -> chart.remote().isEmpty())
                .map(chart -> chart.path())
                .toList();
    }

    private List<Yaml> substituted(List<Yaml> objects, Map<String, String> variables) {
        return objects.stream()
                .map(object -> flux.substituted(object, variables))
                .toList();
    }

    private void add(Yaml place, Optional<String> namespace, List<Yaml> objects, boolean awaited) {
        seen.addAll(0, objects);
        var plain = objects.stream()
                .filter(object -> !deploys(object) && !isFlux(object) && !object.is("AppProject", "kind"))
                .toList();
        var owners = objects.stream().filter(GitOps::deploys).toList();
        if (!plain.isEmpty()) {
            parts.add(new GitOpsPart(place, namespace, plain, Optional.empty(), awaited && owners.isEmpty(), false));
        }
        var waves = ArgoHooks.stages(owners);
        for (var wave : waves) {
            wave.forEach(owner -> follow(owner, namespace, owners, awaited || waves.indexOf(wave) < waves.size() - 1));
        }
    }

    private static boolean dependsOn(Yaml owner, Yaml other) {
        return KubeObjects.kind(owner).equals(KubeObjects.kind(other))
                && owner.listAt("spec", "dependsOn").stream().anyMatch(one -> one.is(KubeObjects.name(other), "name"));
    }

    private void follow(Yaml owner, Optional<String> inherited, List<Yaml> siblings, boolean blocking) {
        // An Application may name the directory that contains it.
        if (!followed.add(KubeObjects.namespace(owner) + "/" + KubeObjects.id(owner))) {
            return;
        }
        siblings.stream()
                .filter(other -> dependsOn(owner, other))
                .forEach(other -> follow(other, inherited, siblings, true));
        var awaited = blocking || siblings.stream().anyMatch(other -> dependsOn(other, owner));
        var name = KubeObjects.name(owner);
        var place = checkout.place(owner, name)
                .parseGenerated(YamlText.of(KubeObjects.id(owner)))
                .get(0);
        var target = owner.textAt("spec", "targetNamespace")
                .or(() -> owner.textAt("spec", "destination", "namespace"))
                .filter(text -> !text.isEmpty());
        switch (KubeObjects.type(owner)) {
            case RELEASE ->
                parts.add(new GitOpsPart(
                        place,
                        target.or(() -> owner.textAt("metadata", "namespace")).or(() -> inherited),
                        List.of(),
                        Optional.of(flux.chart(owner)),
                        awaited,
                        false));
            case KUSTOMIZATION -> {
                var path = checkout.resolve(owner, owner.textAt("spec", "path").orElse("."));
                if (wanted.test(path)) {
                    add(
                            place,
                            target,
                            substituted(customized(path, owner.get("spec"), place), flux.variables(owner)),
                            awaited);
                }
            }
            case APPLICATION -> add(place, target, application(owner, target.orElse("default"), place), awaited);
            default ->
                throw place.problem(
                        KubeObjects.title(owner) + " needs its controller",
                        "Specify the directory that it deploys, or the output of `argocd appset generate -o yaml`.");
        }
    }

    /** Argo CD applies a rendered chart like any other manifests. */
    private List<Yaml> application(Yaml owner, String namespace, Yaml place) {
        var objects = new ArrayList<Yaml>();
        for (var source : owner.listAt("spec", "sources").isEmpty()
                ? List.of(owner.get("spec").get("source"))
                : owner.listAt("spec", "sources")) {
            refuse(owner, source, "plugin");
            if (source.has("path") || source.has("chart")) {
                var argo = new ArgoSource(checkout, owner, source).withOverrides();
                var chart = argo.chart();
                if (chart.isPresent()) {
                    charts.add(chart.get());
                    objects.addAll(chart.get()
                            .render(
                                    programs,
                                    namespace,
                                    ChartCapabilities.ofTestbed().after(seen),
                                    place));
                } else if (wanted.test(argo.path())) {
                    objects.addAll(
                            SourceFormat.of(argo.path()) == SourceFormat.KUSTOMIZE
                                    ? customized(argo.path(), argo.source().atOrSelf("kustomize"), place)
                                    : argo.manifests());
                }
            }
        }
        return objects;
    }

    static void refuse(Yaml owner, Yaml spec, String key) {
        spec.at(key).filter(value -> !value.isList() || !value.list().isEmpty()).ifPresent(value -> {
            throw value.problem(
                    "'" + key + "' of " + KubeObjects.title(owner) + " is not supported",
                    "Render its manifests yourself, and specify that file.");
        });
    }

    /** As Flux does, a plain directory includes the kustomizations below it. */
    private List<Yaml> read(Path path, Yaml place) {
        if (SourceFormat.of(path) == SourceFormat.KUSTOMIZE) {
            return KubeObjects.flatten(place.parseGenerated(
                            RenderCommand.kustomize(programs, path, "--load-restrictor=LoadRestrictionsNone")))
                    .stream()
                    .filter(Yaml::isMapping)
                    .toList();
        }
        var files = ManifestFiles.in(path);
        return Stream.concat(
                        files.objects().stream(),
                        files.sources().stream()
                                .filter(inner -> SourceFormat.of(inner) == SourceFormat.KUSTOMIZE)
                                .flatMap(inner -> read(inner, place).stream()))
                .toList();
    }

    /** Lets Kustomize apply the settings that both controllers add to a directory's kustomization. */
    private List<Yaml> customized(Path path, Yaml settings, Yaml place) {
        var fields = new StringBuilder();
        Stream.of("namePrefix", "nameSuffix", "patches", "replicas", "commonLabels", "commonAnnotations", "namespace")
                .forEach(key -> settings.at(key)
                        .ifPresent(value -> fields.append(value.under(key).document())));
        settings.at("targetNamespace")
                .ifPresent(value -> fields.append(value.under("namespace").document()));
        settings.at("images")
                .ifPresent(images -> fields.append(
                        "images: " + images.list().stream().map(GitOps::image).toList() + "\n"));
        settings.at("components")
                .ifPresent(components -> fields.append("components: "
                        + components.textListAt().stream()
                                .map(one -> fromScratch(path.resolve(one)))
                                .toList()
                        + "\n"));
        if (fields.isEmpty()) {
            return read(path, place);
        }
        // One build, because Kustomize matches a generated ConfigMap to its users only once they have the same
        // namespace.
        var files = SourceFormat.of(path) == SourceFormat.KUSTOMIZE
                ? Map.of("kustomization.yaml", fields + "resources: [" + fromScratch(path) + "]\n")
                : Map.of(
                        "kustomization.yaml",
                        fields + "resources: [all.yaml]\n",
                        "all.yaml",
                        read(path, place).stream().map(Yaml::document).collect(Collectors.joining("---\n")));
        return read(Checkout.scratch(files), place);
    }

    /** Kustomize accepts only relative paths, and every scratch directory has the same depth. */
    private static String fromScratch(Path path) {
        return YamlText.of(
                Checkout.scratch(Map.of()).relativize(path.normalize()).toString());
    }

    /** Argo CD writes an image as {@code [OLD=]NAME[:TAG][@DIGEST]}. */
    private static String image(Yaml image) {
        var fields = new LinkedHashMap<>(image.textsAt());
        image.textAt().map(IMAGE::matcher).filter(Matcher::matches).ifPresent(found -> {
            fields.put("name", Objects.requireNonNullElse(found.group(1), found.group(2)));
            fields.put("newName", found.group(2));
            fields.put("newTag", Objects.toString(found.group(3), ""));
            fields.put("digest", Objects.toString(found.group(4), ""));
        });
        return YamlText.of(fields);
    }
}
