package aeterna.chaos.manifest.gitops;

import aeterna.chaos.manifest.ArgoHooks;
import aeterna.chaos.manifest.ChartCapabilities;
import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.ManifestFiles;
import aeterna.chaos.manifest.SourceFormat;
import aeterna.chaos.process.Programs;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Replaces the objects of Flux, Argo CD and k3s in one source with what they name. Each instance is used once. */
public final class GitOps {
    private static final String RELEASE = "HelmRelease.helm.toolkit.fluxcd.io";
    private static final String KUSTOMIZATION = "Kustomization.kustomize.toolkit.fluxcd.io";
    private static final String APPLICATION = "Application.argoproj.io";
    private static final String APPLICATION_SET = "ApplicationSet.argoproj.io";
    private static final String K3S_CHART = "HelmChart.helm.cattle.io";
    private static final Pattern REQUIRED_VARIABLE = Pattern.compile("\\$\\{\\w+}");

    private final Checkout checkout;
    private final Programs programs;
    private final Predicate<Path> wanted;
    private final FluxObjects flux;
    private final Variables variables;
    private final List<Yaml> seen = new ArrayList<>();
    private final Set<String> followed = new HashSet<>();
    private final List<GitOpsPart.NamedChart> charts = new ArrayList<>();
    private final List<GitOpsPart> parts = new ArrayList<>();
    /** The objects that are being followed, the outermost first. */
    private final Deque<Yaml> ancestors = new ArrayDeque<>();

    private Predicate<Yaml> omitted = any -> false;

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
        variables = new Variables(checkout, inputs);
    }

    /** Leaves those objects as they are, so that the stack file's {@code omit} finds them. */
    public GitOps omitting(Predicate<Yaml> objects) {
        omitted = objects;
        return this;
    }

    /** Whether an object tells Flux, Argo CD or k3s to deploy something. */
    public static boolean deploys(Yaml object) {
        return Set.of(RELEASE, KUSTOMIZATION, APPLICATION, APPLICATION_SET, K3S_CHART)
                .contains(KubeObjects.type(object));
    }

    static boolean isKustomization(Yaml object) {
        return KubeObjects.type(object).equals(KUSTOMIZATION);
    }

    static boolean isApplication(Yaml object) {
        return KubeObjects.type(object).equals(APPLICATION);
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
        return Stream.of(".toolkit.fluxcd.io/v", "argoproj.io/v", "helm.cattle.io/v")
                        .anyMatch(checkout::mentions)
                && start(place).stream().anyMatch(GitOps::deploys);
    }

    /** The objects of the start, without those that one of them deploys, as a ks.yaml does with the directory beside it. */
    private List<Yaml> start(Yaml place) {
        var deployed = new HashSet<Path>();
        if (SourceFormat.of(checkout.start()) == SourceFormat.MANIFESTS) {
            for (var file : ManifestFiles.in(checkout.start()).files()) {
                var owners = ManifestFiles.in(file).objects().stream().filter(GitOps::deploys);
                owners.map(checkout::builtBy)
                        .filter(built -> !built.contains(file))
                        .forEach(deployed::addAll);
            }
        }
        return kustomize(place).read(checkout.start(), deployed::contains);
    }

    private KustomizeBuild kustomize(Yaml place) {
        return new KustomizeBuild(checkout, programs, place, List.of());
    }

    /** The parts of the checkout's start, in the order of their deployment. */
    public List<GitOpsPart> parts(Yaml place) {
        var objects = start(place);
        if (objects.stream().anyMatch(GitOps::isFlux)) {
            checkout.parentOf(checkout.start()).ifPresent(ancestors::addLast);
        }
        add(place, Optional.empty(), underParent(objects, checkout.start(), place), false);
        endStage();
        return parts;
    }

    /** The parts of one object from that file, which may refer to the others. */
    public List<GitOpsPart> parts(Yaml owner, Path file, List<Yaml> others) {
        seen.addAll(others);
        underParent(List.of(owner), file.toAbsolutePath().normalize(), owner)
                .forEach(one -> follow(one, Optional.empty(), List.of(), false));
        return parts;
    }

    /** The directories of the repository's own charts that the parts use. */
    public List<Path> localCharts() {
        return Stream.concat(charts.stream(), parts.stream().flatMap(part -> part.chart().stream()))
                .filter(chart -> chart.remote().isEmpty())
                .map(chart -> chart.path())
                .toList();
    }

    /** Flux's objects as the Kustomization that builds their path leaves them. Its patches often turn on substitution in its children. */
    private List<Yaml> underParent(List<Yaml> objects, Path path, Yaml place) {
        if (objects.stream().noneMatch(GitOps::isFlux)) {
            return objects;
        }
        var parent = checkout.parentOf(path);
        if (parent.isEmpty()) {
            // The parent is in another repository. A variable without a default must be in the stack file, so it shows
            // the choice.
            var needed = objects.stream().map(Yaml::scalarText).anyMatch(REQUIRED_VARIABLE.asPredicate());
            var on = !checkout.mentions("kustomize.toolkit.fluxcd.io/v") || (needed && checkout.mentions("postBuild"));
            return on ? variables.substituted(objects, Map.of()) : objects;
        }
        var patched = checkout.parentOf(Path.of(parent.get().file()))
                .flatMap(above ->
                        builtBy(above, List.of(parent.get()), place).stream().findFirst());
        return builtBy(patched.orElse(parent.get()), objects, place);
    }

    private List<Yaml> builtBy(Yaml parent, List<Yaml> objects, Yaml place) {
        var patches = parent.listAt("spec", "patches").stream()
                .filter(patch -> objects.stream()
                        .anyMatch(one -> deploys(one) && patch.is(KubeObjects.kind(one), "target", "kind")))
                .toList();
        var same = patches.isEmpty() && !parent.has("spec", "postBuild");
        return same ? objects : postBuild(parent, kustomize(place).patched(objects, patches));
    }

    private List<Yaml> postBuild(Yaml owner, List<Yaml> objects) {
        var common = owner.at("spec", "commonMetadata").map(metadata -> metadata.under("metadata"));
        return flux.variables(owner).map(defined -> variables.substituted(objects, defined)).orElse(objects).stream()
                .map(object -> common.map(object::patched).orElse(object))
                .toList();
    }

    private void add(Yaml place, Optional<String> namespace, List<Yaml> objects, boolean awaited) {
        seen.addAll(0, objects);
        var owners =
                objects.stream().filter(omitted.negate().and(GitOps::deploys)).toList();
        // The installer orders the waves within one part.
        var stages = owners.isEmpty() ? List.of(objects) : ArgoHooks.stages(objects);
        for (var i = 0; i < stages.size(); i++) {
            var plain = stages.get(i).stream()
                    .filter(omitted.or(one -> !isForController(one)))
                    .toList();
            var children = stages.get(i).stream().filter(owners::contains).toList();
            if (!plain.isEmpty()) {
                parts.add(new GitOpsPart(
                        place, namespace, plain, Optional.empty(), rules(), awaited && children.isEmpty(), false));
            }
            children.forEach(owner -> follow(owner, namespace, owners, awaited));
            if (i < stages.size() - 1) {
                endStage();
            }
        }
    }

    private SyncRules rules() {
        return new SyncRules(List.copyOf(ancestors));
    }

    private void endStage() {
        if (!parts.isEmpty()) {
            parts.add(parts.removeLast().asLast());
        }
    }

    private boolean isForController(Yaml object) {
        return object.is("HelmChartConfig", "kind")
                ? seen.stream().map(KubeObjects::id).anyMatch(("HelmChart/" + KubeObjects.name(object))::equals)
                : deploys(object) || isFlux(object) || object.is("AppProject", "kind");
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
        ControllerFields.check(owner, KubeObjects.kind(owner), owner.get("spec"));
        var name = KubeObjects.name(owner);
        var place = checkout.place(owner, name)
                .parseGenerated(YamlText.of(KubeObjects.id(owner)))
                .get(0);
        var target = owner.textAt("spec", "targetNamespace")
                .or(() -> owner.textAt("spec", "destination", "namespace"))
                .filter(text -> !text.isEmpty());
        ancestors.addLast(owner);
        switch (KubeObjects.type(owner)) {
            case RELEASE, K3S_CHART ->
                parts.add(new GitOpsPart(
                        place,
                        target.or(() -> owner.textAt("metadata", "namespace")).or(() -> inherited),
                        List.of(),
                        Optional.of(isFlux(owner) ? flux.chart(owner) : K3sChart.of(owner, flux)),
                        rules(),
                        awaited,
                        false));
            case KUSTOMIZATION -> {
                var path = checkout.resolve(owner, owner.textAt("spec", "path").orElse("."));
                if (wanted.test(path)) {
                    var built = postBuild(owner, kustomize(place).edited(path, owner.get("spec")));
                    add(place, target, built.stream().map(HelmHooks::asOrdinary).toList(), awaited);
                }
            }
            case APPLICATION -> add(place, target, application(owner, target.orElse("default"), place), awaited);
            default ->
                throw place.problem(
                        KubeObjects.title(owner) + " needs its controller",
                        "Specify the directory that it deploys, or the output of `argocd appset generate -o yaml`.");
        }
        ancestors.removeLast();
    }

    /** Argo CD applies a rendered chart like any other manifests. Of two objects with one name, it takes the last. */
    private List<Yaml> application(Yaml owner, String namespace, Yaml place) {
        var objects = new LinkedHashMap<String, Yaml>();
        var created = "{apiVersion: v1, kind: Namespace, metadata: {name: " + YamlText.of(namespace) + "}}";
        var managed = owner.at("spec", "syncPolicy", "managedNamespaceMetadata")
                .filter(any ->
                        owner.textListAt("spec", "syncPolicy", "syncOptions").contains("CreateNamespace=true"))
                .map(metadata -> place.parseGenerated(created).get(0).patched(metadata.under("metadata")));
        var rendered = (owner.listAt("spec", "sources").isEmpty()
                        ? List.of(owner.get("spec").get("source"))
                        : ArgoSource.allOf(owner))
                .stream()
                        .filter(source -> source.has("path") || source.has("chart"))
                        .map(source -> new ArgoSource(checkout, owner, source).withOverrides())
                        .flatMap(source -> rendered(source, namespace, place));
        Stream.concat(managed.stream(), rendered)
                .map(ArgoHooks::fromHelm)
                .filter(ArgoHooks::isSynced)
                .forEach(object -> {
                    var own = object.textAt("metadata", "namespace").orElse(namespace);
                    var name = object.textAt("metadata", "name").orElse("#" + objects.size());
                    objects.put(String.join("/", KubeObjects.type(object), own, name), object);
                });
        return List.copyOf(objects.values());
    }

    private Stream<Yaml> rendered(ArgoSource argo, String namespace, Yaml place) {
        var chart = argo.chart();
        var cluster = argo.capabilities(
                chart.isPresent() ? "helm" : "kustomize",
                ChartCapabilities.ofTestbed().after(seen));
        if (chart.isPresent()) {
            charts.add(chart.get());
            return chart.get()
                    .template(
                            programs, argo.source().textAt("helm", "namespace").orElse(namespace), cluster, place);
        }
        if (!wanted.test(argo.path())) {
            return Stream.empty();
        }
        if (!argo.isKustomization()) {
            return argo.manifests().stream();
        }
        var options = new ArrayList<String>();
        // Older versions of Kustomize lack these options.
        if (checkout.mentions("helmCharts")) {
            options.add("--helm-kube-version=" + cluster.kubeVersion());
            cluster.apiVersions().forEach(api -> options.add("--helm-api-versions=" + api));
        }
        return new KustomizeBuild(checkout, programs, place, options)
                .edited(argo.path(), argo.kustomizeSettings()).stream();
    }
}
