package aeterna.chaos.draft;

import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.custom.deploy.RenderedSource;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.ManifestFiles;
import aeterna.chaos.manifest.ManifestModel;
import aeterna.chaos.manifest.RemoteChart;
import aeterna.chaos.manifest.RemoteManifests;
import aeterna.chaos.manifest.RenderCommand;
import aeterna.chaos.manifest.SourceFormat;
import aeterna.chaos.manifest.gitops.Checkout;
import aeterna.chaos.manifest.gitops.GitOps;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Programs;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.stackfile.TestChanges;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/**
 * Generates a stack file from sources that are deployed in the given order.
 *
 * @param sources paths, URLs or names of charts
 * @param remote the sources that are remote charts
 * @param values the values files of the last chart
 * @param set the {@code --set} arguments of the last chart
 * @param directory the directory that the file will be in
 */
public record SourceListDraft(
        String name,
        List<String> sources,
        Map<String, RemoteChart> remote,
        List<Path> values,
        List<String> set,
        Path directory) {
    /** Names that say only what a directory holds, or for which environment. Every project would get the same stack and namespace. */
    private static final Pattern LAYOUT =
            Pattern.compile("(?i)[._]?((k8s|kube|kubernetes|helm|charts?|kustomize|manifests?|templates"
                    + "|ya?mls?|deploy|deployments?|config|infra|ops|gitops|bases?|overlays?|envs?|environments?"
                    + "|default|local|dev|development|staging|prod|production)[-_]?)+");

    /** Whether a source is a chart's directory or archive. */
    public static boolean isLocalChart(String source) {
        return !RemoteManifests.isUrl(source) && SourceFormat.of(Path.of(source)) == SourceFormat.HELM;
    }

    private boolean isChart(String source) {
        return remote.containsKey(source) || isLocalChart(source);
    }

    /** The text of the file. */
    public String verifiedText(String schema, Programs programs, DraftContext context) {
        return verifiedText(schema, programs, context, Optional.empty());
    }

    /** @param masked the result for the user's {@code --set} arguments, once {@link #set} has its test values */
    private String verifiedText(
            String schema, Programs programs, DraftContext context, Optional<DraftSetValues> masked) {
        var paths = sources.stream()
                .filter(source -> !isChart(source) && !RemoteManifests.isUrl(source))
                .map(Path::of)
                .toList();
        // Each pass over the sources has its own count. The first spares Kustomize an input that would take it minutes.
        new DraftInputLimit().addFiles(paths.stream());
        var inputs = GitOps.TestInputs.guessed();
        var entries = entries(new DraftInputLimit().counting(programs), inputs);
        var secrets = new TreeMap<String, Yaml>();
        inputs.secrets().forEach((secret, values) -> secrets.put(secret, Yaml.parse("secrets", YamlText.of(values))));
        var limit = new DraftInputLimit();
        limit.addFiles(paths.stream().filter(path -> SourceFormat.of(path) == SourceFormat.MANIFESTS));
        var rendered = CustomManifests.sources(
                StackFile.source(entries.toString(), directory).with(new TestChanges(List.of(), secrets, Map.of())),
                name,
                limit.counting(programs),
                url -> limit.add(RemoteManifests.download(url)));
        var application = new ArrayList<Yaml>();
        var platform = new ArrayList<Yaml>();
        for (var i = 0; i < rendered.size(); i++) {
            var objects = rendered.get(i).objects();
            (i < rendered.size() - 1 && isPlatform(objects) ? platform : application).addAll(objects);
        }
        var objects = Stream.concat(platform.stream(), application.stream()).toList();
        DraftInputLimit.checkObjects(objects);
        var setValues = masked.orElseGet(() -> DraftSetValues.of(set, objects));
        if (!setValues.arguments().equals(set)) {
            return new SourceListDraft(name, sources, remote, values, setValues.arguments(), directory)
                    .verifiedText(schema, programs, context, Optional.of(setValues));
        }
        var omitted = DraftOmissions.choose(new ManifestModel(objects));
        var namespace = StackDraft.namespaceOf(new CustomManifests(TestChanges.without(omitted, application)))
                .orElse(name);
        var omissions = DraftOmissions.of(objects, omitted, namespace, inputs.secrets());
        var created = rendered.stream()
                .map(source -> source.step().namespace().orElse(name))
                .collect(Collectors.toSet());
        var checks = new DraftReferences(objects, omissions, namespace).sentences(created);
        var deployed = new CustomManifests(omissions.appliedTo(application, namespace));
        var deploy = new StringJoiner("\n", "\n", "");
        entries.forEach(entry -> deploy.add("  - " + entry));
        if (!inputs.variables().isEmpty()) {
            deploy.add("# Check before running: the values under 'variables' are guessed.");
        }
        omissions.lines().forEach(deploy::add);
        Stream.concat(setValues.sentences(), checks.stream())
                .forEach(sentence -> deploy.add(StackDraft.CHECK + StringUtils.normalizeSpace(sentence)));
        DraftUpgrade.comments(rendered, context.topology()).forEach(deploy::add);
        var repository = new RepositoryBuilds(repository(), programs);
        new DraftBuilds(repository, directory).lines(deployed).forEach(deploy::add);
        return new StackDraft(
                                name,
                                Optional.of(deploy.toString()),
                                deployed,
                                platform,
                                context.with(DraftApi.find(repository, directory)))
                        .verifiedText(directory, schema, programs)
                + skipped(rendered);
    }

    /** The repository of the last local source. That of a remote chart's stack is the one of the stack file. */
    private Path repository() {
        var local = sources.stream()
                .filter(source -> !remote.containsKey(source) && !RemoteManifests.isUrl(source))
                .reduce((earlier, later) -> later);
        return Checkout.around(local.map(Path::of).orElse(directory), directory).root();
    }

    private List<String> entries(Programs programs, GitOps.TestInputs inputs) {
        var entries = new ArrayList<String>();
        for (var i = 0; i < sources.size(); i++) {
            var source = sources.get(i);
            var keys = new StringJoiner(", ", "{", "}")
                    .add(gitOps(source, programs, inputs).orElseGet(() -> location(source)));
            if (isChart(source) && sources.stream().skip(i + 1L).anyMatch(this::isChart)) {
                // Two charts with one release name may give their objects the same names.
                var release = remote.containsKey(source)
                        ? remote.get(source).name()
                        : baseName(Path.of(source).toAbsolutePath().normalize());
                keys.add("release: " + YamlText.of(StackDraft.validName(release)));
            } else if (isChart(source)) {
                if (!values.isEmpty()) {
                    keys.add("values: "
                            + StackDraft.list(values.stream()
                                    .map(file -> StackDraft.relative(file, directory))
                                    .toList()));
                }
                if (!set.isEmpty()) {
                    keys.add("set: " + StackDraft.list(set));
                }
            }
            entries.add(keys.toString());
        }
        return entries;
    }

    /** The keys of a source that has objects of Flux or Argo CD. */
    private Optional<String> gitOps(String source, Programs programs, GitOps.TestInputs inputs) {
        if (isChart(source) || RemoteManifests.isUrl(source)) {
            return Optional.empty();
        }
        var path = Path.of(source);
        refuseOtherTools(path);
        var checkout = Checkout.around(path, directory);
        var place = Yaml.parse(source, YamlText.of(source));
        var gitOps = new GitOps(checkout, programs, inputs, any -> true);
        if (!gitOps.isNeeded(place)) {
            return Optional.empty();
        }
        gitOps.parts(place);
        var root = StackDraft.relative(checkout.root(), directory);
        return Optional.of("gitops: " + YamlText.of(StackDraft.relative(path, directory))
                + (root.equals(".") ? "" : ", root: " + YamlText.of(root))
                + (inputs.variables().isEmpty() ? "" : ", variables: " + YamlText.of(inputs.variables())));
    }

    /** A directory that also has Services of its own needs no rendering. */
    private static void refuseOtherTools(Path path) {
        Stream.of("", "skaffold.yaml", "helmfile.yaml", "helmfile.yaml.gotmpl")
                .map(path::resolve)
                .filter(file -> Files.isRegularFile(file) && SourceFormat.of(path) == SourceFormat.MANIFESTS)
                .flatMap(file -> RenderCommand.ofOtherTool(file.toString()).stream())
                .forEach(unrendered -> {
                    if (!Files.isDirectory(path) || !hasOwnService(path)) {
                        throw unrendered;
                    }
                });
    }

    private static boolean hasOwnService(Path directory) {
        try {
            return ManifestFiles.in(directory).objects().stream().anyMatch(object -> object.is("Service", "kind"));
        } catch (Problem templated) {
            return false;
        }
    }

    private String location(String source) {
        if (remote.containsKey(source)) {
            return remote.get(source).keys();
        }
        if (RemoteManifests.isUrl(source)) {
            return "manifests: " + YamlText.of(source);
        }
        var path = Path.of(source);
        return SourceFormat.of(path) + ": " + YamlText.of(StackDraft.relative(path, directory));
    }

    /** The name of that source's chart, or else of the nearest directory that is named after the application. */
    public static String stackName(Path source) {
        var namesake = Files.isDirectory(source) || source.toString().endsWith(".tgz") ? source : source.getParent();
        return Stream.iterate(namesake, path -> path != null && path.getFileName() != null, Path::getParent)
                .map(SourceListDraft::baseName)
                .filter(name -> !LAYOUT.matcher(name).matches())
                .findFirst()
                .orElse("");
    }

    /** The name of a chart, without its version, or else of a directory. */
    private static String baseName(Path path) {
        return Optional.of(path.resolve(SourceFormat.CHART))
                .filter(Files::isRegularFile)
                .flatMap(chart -> Yaml.readAll(chart).stream().findFirst())
                .flatMap(chart -> chart.textAt("name"))
                .orElse(String.valueOf(path.getFileName()).replaceFirst("(-v?\\d.*)?\\.tgz$", ""));
    }

    /** An operator or an ingress controller. Its namespace is not the stack's. */
    private static boolean isPlatform(List<Yaml> objects) {
        return objects.stream()
                .anyMatch(object ->
                        KubeObjects.kind(object).matches("CustomResourceDefinition|IngressClass|GatewayClass"));
    }

    private String skipped(List<RenderedSource> rendered) {
        var listed = rendered.stream()
                .flatMap(source -> source.step().source().stream())
                .toList();
        return listed.stream()
                .filter(source -> source.kind() == SourceFormat.MANIFESTS)
                .flatMap(source -> ManifestFiles.in(source.path()).sources().stream())
                .filter(path ->
                        listed.stream().noneMatch(source -> source.path().equals(path)))
                .map(path -> "# Not deployed: "
                        + YamlText.of(directory.relativize(path).toString())
                        + " is a chart or a kustomization.\n")
                .collect(Collectors.joining());
    }
}
