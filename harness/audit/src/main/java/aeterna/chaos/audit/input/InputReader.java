package aeterna.chaos.audit.input;

import aeterna.chaos.audit.Allowance;
import aeterna.chaos.audit.AuditInput;
import aeterna.chaos.audit.Command;
import aeterna.chaos.audit.NextUpgrade;
import aeterna.chaos.manifest.ArgoHooks;
import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.RenderCommand;
import aeterna.chaos.manifest.SourceFormat;
import aeterna.chaos.manifest.gitops.GitOps;
import aeterna.chaos.manifest.gitops.GitOpsPart;
import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the whole input. It continues after an error, so that one run reports all of them. */
public final class InputReader {
    /** The name that stands for standard input. */
    public static final String STANDARD_INPUT = "-";

    /** The languages of the Markdown code blocks that are read. */
    private static final Set<String> MANIFESTS = Set.of("yaml", "yml", "json");

    private static final Set<String> SHELLS = Set.of("bash", "sh", "shell", "console", "zsh");

    /** Helm writes this above each document, followed by the chart's name and the template's path. */
    private static final String HELM_SOURCE = "# Source: ";

    /** Kinds that several applications often define, and whose content does not decide availability. */
    private static final Set<String> NO_AVAILABILITY = Set.of(
            "Namespace",
            "ServiceAccount",
            "Role",
            "RoleBinding",
            "ClusterRole",
            "ClusterRoleBinding",
            "Secret",
            "CustomResourceDefinition");

    private final List<Yaml> objects = new ArrayList<>();
    private final Map<List<String>, Yaml> byId = new HashMap<>();
    private final List<Yaml> settings = new ArrayList<>();
    private final Map<String, List<Yaml>> chartValues = new HashMap<>();
    private final List<String> skipped = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();
    private final List<Allowance> allowances = new ArrayList<>();
    private final List<Command> commands = new ArrayList<>();
    private final Map<String, String> rendered = new HashMap<>();
    private final List<AuditInput> environments = new ArrayList<>();
    private final Set<String> pages = new HashSet<>();
    private final Set<String> templates = new HashSet<>();
    private final Set<String> conflicting = new HashSet<>();
    private final Set<Path> released = new HashSet<>();
    private final NextUpgrade nextUpgrade = new NextUpgrade();
    private Optional<String> sourceNamespace = Optional.empty();
    private int texts;
    private int definitions;

    private InputReader() {}

    /**
     * Reads files, directories and standard input. A chart or an overlay among them is a problem.
     *
     * @param directory where relative paths start
     * @param given paths, or {@link #STANDARD_INPUT}
     */
    public static AuditInput read(Path directory, List<String> given, InputStream standardInput) {
        return read(InputFiles.of(directory, given, Set.of()), standardInput, Optional.empty());
    }

    /** Reads files, directories and standard input, and renders charts and overlays. */
    public static AuditInput read(InputFiles files, InputStream standardInput, AuditRenderer renderer) {
        return read(files, standardInput, Optional.of(renderer));
    }

    /**
     * One entry of a stack file's {@code deploy}.
     *
     * @param namespace that of its objects that name none
     */
    public record DeployedSource(InputFiles files, AuditRenderer renderer, Optional<String> namespace) {}

    /** Reads sources that are deployed together, each with its own values. */
    public static AuditInput readDeployed(List<DeployedSource> sources) {
        var reader = new InputReader();
        for (var source : sources) {
            reader.sourceNamespace = source.namespace();
            reader.addAll(source.files(), InputStream.nullInputStream(), Optional.of(source.renderer()));
        }
        return reader.input();
    }

    private static AuditInput read(InputFiles files, InputStream standardInput, Optional<AuditRenderer> renderer) {
        var reader = new InputReader();
        reader.addAll(files, standardInput, renderer);
        return reader.input();
    }

    private void addAll(InputFiles files, InputStream standardInput, Optional<AuditRenderer> renderer) {
        var earlier = objects.size();
        problems.addAll(files.problems());
        skipped.addAll(files.skipped());
        if (files.hasStandardInput()) {
            attempt(() -> add(InputText.read("stdin", standardInput), true));
        }
        files.files().forEach((file, named) -> attempt(() -> add(InputText.read(files.name(file), file), named)));
        files.overlays()
                .forEach((sharesBase, overlays) -> overlays.forEach(overlay -> {
                    var target = sharesBase ? new InputReader() : this;
                    target.attempt(
                            () -> target.addOverlay(files, overlay, require(renderer, files.name(overlay.file()))));
                    if (sharesBase) {
                        target.addRulesOfFiles(files, 0);
                        renderer.ifPresent(helm -> target.addGitOps(files, helm, 0));
                        environments.add(target.input());
                        released.addAll(target.released);
                    }
                }));
        addRulesOfFiles(files, earlier);
        renderer.ifPresent(helm -> addGitOps(files, helm, earlier));
        // Charts come last, so that they see the CRDs of the other input.
        files.charts().forEach(chart -> attempt(() -> addChart(files, chart, require(renderer, chart.name()))));
    }

    /** Reads texts of which some may contain no object. */
    static AuditInput read(List<InputText> given) {
        var reader = new InputReader();
        given.forEach(text -> reader.add(text, false));
        return reader.input();
    }

    private static AuditRenderer require(Optional<AuditRenderer> renderer, String source) {
        return renderer.orElseThrow(
                () -> new Problem(source + " must be rendered first", "Pass it to ./chaos audit, which renders it."));
    }

    private AuditInput input() {
        return new AuditInput(
                texts,
                objects,
                settings,
                chartValues,
                skipped,
                problems,
                allowances,
                commands,
                rendered,
                nextUpgrade,
                environments);
    }

    private void attempt(Runnable reading) {
        try {
            reading.run();
        } catch (Problem problem) {
            problems.add(problem);
        }
    }

    /** A repository may name charts that cannot be downloaded here, so a failure does not end the audit of the rest. */
    private void addGitOps(InputFiles files, AuditRenderer renderer, int earlier) {
        var written = List.copyOf(objects);
        for (var owner : written.stream()
                .skip(earlier)
                .filter(object -> GitOps.deploys(object) && !pages.contains(object.file()))
                .toList()) {
            var inputs = GitOps.TestInputs.guessed();
            var file = files.named(rendered.getOrDefault(owner.file(), owner.file()));
            var gitOps = new GitOps(files.checkout(file), renderer.programs(), inputs, path -> !files.covers(path));
            try {
                var before = objects.size();
                gitOps.parts(owner, file, written).forEach(part -> addPart(part, renderer));
                var added = List.copyOf(objects.subList(before, objects.size()));
                // Argo CD renders a chart without a cluster, so lookup keeps nothing.
                if (owner.is("Application", "kind")
                        && !owner.has("spec", "ignoreDifferences")
                        && added.stream().anyMatch(object -> object.is("Secret", "kind"))) {
                    var again = new GitOps(
                                    files.checkout(file), renderer.programs(), inputs, path -> !files.covers(path))
                            .parts(owner, file, written);
                    nextUpgrade.addRendering(
                            added,
                            again.stream()
                                    .flatMap(part -> part.objects().stream())
                                    .toList());
                }
                released.addAll(gitOps.localCharts());
                objects.remove(owner);
                inputs.variables()
                        .keySet()
                        .forEach(name -> skipped.add(owner.place() + ": the value of ${" + name + "} is guessed"));
            } catch (Problem unavailable) {
                skipped.add(owner.place() + ": " + KubeObjects.id(owner) + " was not rendered: "
                        + unavailable.getMessage());
            }
        }
    }

    private void addPart(GitOpsPart part, AuditRenderer renderer) {
        var namespace = part.namespace().orElse(renderer.namespace());
        var capabilities = renderer.capabilities().after(objects);
        var before = objects.size();
        part
                .chart()
                .map(chart -> chart.render(renderer.programs(), namespace, capabilities, part.place()))
                .orElse(part.objects())
                .stream()
                .filter(ArgoHooks::isSynced)
                .forEach(object -> addObject(KubeObjects.inNamespace(object, namespace)));
        var added = objects.subList(before, objects.size());
        nextUpgrade.addRules(added, part.rules());
        part.chart()
                .filter(chart -> chart.remote().isEmpty())
                .ifPresent(chart -> SecondRendering.addTo(
                        nextUpgrade, added, chart.helm(renderer.programs(), namespace, capabilities), chart.path()));
    }

    /** A Flux Kustomization may build a file that the audit reads directly, even if it is not among the input itself. */
    private void addRulesOfFiles(InputFiles files, int earlier) {
        for (var object : objects.subList(earlier, objects.size())) {
            var file = files.named(rendered.getOrDefault(object.file(), object.file()))
                    .normalize();
            if ((object.is("Job", "kind") || object.isTrue("immutable")) && Files.isRegularFile(file)) {
                attempt(() -> nextUpgrade.addRules(
                        List.of(object), files.checkout(file).rulesFor(file)));
            }
        }
    }

    private void addChart(InputFiles files, InputChart chart, AuditRenderer renderer) {
        if (chart.path().filter(released::contains).isPresent()) {
            if (renderer.values().isEmpty() && renderer.set().isEmpty()) {
                return;
            }
            throw new Problem(
                    "--values and --set cannot apply to " + chart.name()
                            + ", because a HelmRelease or an Application gives its values",
                    "Audit the chart alone, or put the values into that object.");
        }
        var directory = chart.path().filter(Files::isDirectory);
        var whole = directory
                .map(path -> files.name(path.resolve(SourceFormat.CHART)))
                .orElse(chart.name());
        var output = new InputText(chart.name(), renderer.chart(chart, objects));
        var before = definitions;
        var earlier = List.copyOf(objects);
        var source = whole;
        for (var document : new TextPart(output.lines(), 0).split().toList()) {
            // The templates of a packaged subchart are not files.
            source = document.lines().stream()
                    .limit(2)
                    .filter(line -> line.startsWith(HELM_SOURCE))
                    .findFirst()
                    .flatMap(line -> directory.map(path -> path.resolve(line.substring(line.indexOf('/') + 1))))
                    .map(template -> Files.isRegularFile(template) ? files.name(template) : whole)
                    .orElse(source);
            addRendered(source, document);
        }
        countRendered(output, before);
        chartValues.put(renderer.name(chart), givenValues(files, renderer));
        chart.path()
                .ifPresent(path -> SecondRendering.addTo(
                        nextUpgrade,
                        objects.subList(earlier.size(), objects.size()),
                        renderer.helm(chart, earlier),
                        path));
    }

    private List<Yaml> givenValues(InputFiles files, AuditRenderer renderer) {
        var values = new ArrayList<>(renderer.setKeys());
        // Helm has already consumed a pipe.
        for (var file : renderer.values().stream().filter(Files::isRegularFile).toList()) {
            try {
                var text = InputText.read(files.name(file), file);
                values.addAll(Yaml.parseAll(text.name(), text.text()));
                allowances.addAll(AllowComment.in(text.name(), new TextPart(text.lines(), 0)));
            } catch (Problem unreadable) {
                // Helm accepted the file, so the rendered objects are complete.
                skipped.add(unreadable.getMessage());
            }
        }
        return values;
    }

    private void addOverlay(InputFiles files, Kustomization overlay, AuditRenderer renderer) {
        var output = new InputText(
                files.name(overlay.directory()), RenderCommand.kustomize(renderer.programs(), overlay.directory()));
        var before = definitions;
        new TextPart(output.lines(), 0).split().forEach(document -> addRendered(files.name(overlay.file()), document));
        countRendered(output, before);
    }

    private void countRendered(InputText output, int definitionsBefore) {
        texts++;
        if (definitions == definitionsBefore) {
            throw new Problem(
                    output.name() + " renders no Kubernetes object",
                    "For a chart, enable its workloads with --values. For an overlay, list them under resources.");
        }
    }

    private void addRendered(String source, TextPart document) {
        var name = source + " (rendered)";
        rendered.put(name, source);
        for (var root : parse(name, document)) {
            if (!isObject(root)) {
                skipped.add(root.place() + ": not a Kubernetes object");
            } else if (HelmHooks.isInstalled(root)) {
                allowances.addAll(AllowComment.in(name, document));
                addObject(root);
            } else {
                skipped.add(
                        root.place() + ": " + KubeObjects.id(root) + " is a Helm hook that does not run on install");
            }
        }
    }

    /**
     * Adds a text.
     *
     * @param named whether the command line names it: then it must contain an object, and Helm values are read as workloads
     */
    private void add(InputText text, boolean named) {
        var otherTool = RenderCommand.ofOtherTool(text.name());
        if (otherTool.isPresent()) {
            if (named) {
                throw otherTool.get();
            }
            skipped.add(otherTool.get().getMessage() + ". " + otherTool.get().remedy());
            return;
        }
        texts++;
        var before = definitions + problems.size();
        var lines = text.lines();
        var isPage = text.isMarkdown();
        if (isPage) {
            pages.add(text.name());
        }
        var parts = isPage ? TextPart.blocks(lines, MANIFESTS) : List.of(new TextPart(lines, 0));
        var shell = isPage ? TextPart.blocks(lines, SHELLS) : List.<TextPart>of();
        Stream.concat(parts.stream(), shell.stream())
                .forEach(part -> allowances.addAll(AllowComment.in(text.name(), part)));
        shell.forEach(block -> commands.addAll(ShellBlock.commands(text.name(), block)));
        var values = new ArrayList<Yaml>();
        parts.stream()
                .flatMap(TextPart::split)
                .flatMap(document -> parse(text.name(), document).stream())
                .forEach(root -> {
                    if (isObject(root)) {
                        addObject(root);
                    } else if (!isPage && isIncompleteObject(root)) {
                        problems.add(incomplete(root));
                    } else {
                        values.add(root);
                    }
                });
        settings.addAll(values);
        if (named) {
            ChartValues.workloads(values).forEach(this::addObject);
        }
        values.stream()
                .filter(root -> !named || ChartValues.workloads(List.of(root)).isEmpty())
                .forEach(root ->
                        skipped.add(root.place() + ": not a Kubernetes object or the Helm values of a workload"));
        if (named && definitions + problems.size() == before) {
            throw new Problem(
                    text.name()
                            + (text.text().isBlank()
                                    ? " is empty"
                                    : " contains no Kubernetes object (a document with apiVersion and kind)"),
                    "Specify manifests, a chart, an overlay, or a Markdown file with YAML blocks.");
        }
    }

    private List<Yaml> parse(String name, TextPart document) {
        var text = document.text();
        try {
            var roots = Yaml.parseAll(name, document.above(), text);
            roots.forEach(Yaml::requireReadable);
            return roots;
        } catch (Problem broken) {
            if (!text.contains("{{") || rendered.containsKey(name)) {
                problems.add(broken);
            } else if (templates.add(name)) {
                // One message per template: each of its documents would repeat it.
                problems.add(new Problem(
                        broken.getMessage() + "; the file contains {{ … }} and looks like a template",
                        "Audit the chart's directory, or render the file first.",
                        broken));
            }
            return List.of();
        }
    }

    private static boolean isObject(Yaml root) {
        return root.textAt("apiVersion").isPresent() && root.textAt("kind").isPresent();
    }

    /** A manifest that lost its apiVersion or kind: kubectl rejects it, and no rule can check it. */
    private static boolean isIncompleteObject(Yaml root) {
        return root.has("metadata", "name")
                && root.has("spec")
                && (root.textAt("apiVersion").isPresent() || root.textAt("kind").isPresent());
    }

    private static Problem incomplete(Yaml object) {
        return object.problem("the object needs both apiVersion and kind", "Add the missing field.");
    }

    private void addObject(Yaml object) {
        if (KubeObjects.isList(object)) {
            for (var item : object.listAt("items")) {
                if (isObject(item)) {
                    addObject(item);
                } else {
                    problems.add(incomplete(item));
                }
            }
            return;
        }
        addDefinition(sourceNamespace
                .map(namespace -> KubeObjects.inNamespace(object, namespace))
                .orElse(object));
    }

    private void addDefinition(Yaml object) {
        definitions++;
        var first = object.textAt("metadata", "name")
                .map(name -> byId.putIfAbsent(
                        List.of(
                                KubeObjects.group(object),
                                KubeObjects.kind(object),
                                KubeObjects.namespace(object),
                                name),
                        object));
        if (first.isPresent()) {
            addDuplicate(object, first.get());
        } else {
            objects.add(object);
            allowances.addAll(Allowance.of(object));
            skipped.addAll(Placeholders.in(object));
        }
    }

    /** Only the first definition is audited. That hides nothing if both are equal, and documentation repeats objects on purpose. */
    private void addDuplicate(Yaml object, Yaml first) {
        var what = object.place() + ": " + KubeObjects.id(object) + " is already defined at " + first.place();
        var harmless = pages.contains(object.file())
                || object.isGenerated()
                || NO_AVAILABILITY.contains(KubeObjects.kind(object))
                || KubeObjects.areEqual(object, first);
        if (!harmless && conflicting.add(object.file())) {
            problems.add(new Problem(
                    what + " with different content, so this definition was not examined",
                    "Audit each environment separately, or remove one of the definitions."));
        } else {
            skipped.add(what);
        }
    }
}
