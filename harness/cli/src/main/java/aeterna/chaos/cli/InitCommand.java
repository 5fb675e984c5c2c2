package aeterna.chaos.cli;

import aeterna.chaos.cli.help.Example;
import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.cli.options.RemoteChartOptions;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.draft.DraftContext;
import aeterna.chaos.draft.DraftInputLimit;
import aeterna.chaos.draft.SourceListDraft;
import aeterna.chaos.draft.StackDraft;
import aeterna.chaos.format.Shell;
import aeterna.chaos.manifest.RemoteChart;
import aeterna.chaos.manifest.RemoteManifests;
import aeterna.chaos.model.Problem;
import aeterna.chaos.session.TestbedDefaults;
import aeterna.chaos.topology.NodeTimersFile;
import aeterna.chaos.topology.TopologyFile;
import aeterna.chaos.yaml.FileText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Generates the stack file of a custom stack. */
@Command(
        name = "init",
        description = {
            "Generate a stack.yaml from manifests, a Helm chart or a kustomization.",
            "The file lists clients, leaders, promises and first experiments. Comments mark every guess."
        },
        footer = {
            "",
            "From a cluster: kubectl get deploy,sts,svc,secrets -n shop -o yaml | ./chaos init -",
            "Then: ./chaos run --stack stack.yaml"
        })
@Example(does = "Describe a directory of manifests or a kustomization", with = "k8s/")
@Example(does = "Describe a Helm chart with its values", with = "./chart --values ci.yaml")
final class InitCommand implements Runnable {
    private static final String STANDARD_STREAM = "-";

    private final CliContext cliContext;

    @Parameters(
            arity = "1..*",
            paramLabel = "FILE|DIRECTORY|URL|-",
            description =
                    "Manifests, a local or oci:// Helm chart, a kustomization, or objects of Flux or Argo CD. Several sources are"
                            + " deployed in the given order, so name an operator first. Use - to read the objects of a running"
                            + " stack from standard input.")
    private List<String> sources;

    @Option(
            names = "--stack-name",
            paramLabel = "NAME",
            description =
                    "The name of the stack and of its Helm release (default: the name of the last source's chart or"
                            + " project directory, or the namespace for standard input).")
    private String name;

    @Option(
            names = {"-f", "--values"},
            paramLabel = "FILE",
            description = "A values file for the last chart. Repeatable.")
    private List<Path> values = new ArrayList<>();

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "A value for the last chart, as for Helm's --set. Repeatable.")
    private List<String> set = new ArrayList<>();

    @Mixin
    private RemoteChartOptions remoteCharts;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            defaultValue = "stack.yaml",
            description = "The file to write, or - for standard output (default: ${DEFAULT-VALUE}).")
    private String output;

    @Option(names = "--force", description = "Overwrite an existing file.")
    private boolean force;

    InitCommand(CliContext cliContext) {
        this.cliContext = cliContext;
    }

    @Override
    public void run() {
        var target = Path.of(output).toAbsolutePath().normalize();
        if (!output.equals(STANDARD_STREAM) && Files.exists(target) && !force) {
            throw new Problem(
                    output + " already exists", "Choose another file with --output, or overwrite it with --force.");
        }
        var remote = remoteCharts.among(sources);
        checkArguments(remote.keySet());
        var directory = Optional.ofNullable(target.getParent()).orElse(target);
        var text = sources.contains(STANDARD_STREAM)
                ? fromInput().verifiedText(directory, schema(directory), cliContext.programs())
                : fromFiles(directory, remote);
        if (output.equals(STANDARD_STREAM)) {
            cliContext.out().print(text);
            return;
        }
        try {
            Files.writeString(target, text);
        } catch (IOException refused) {
            throw new Problem("cannot write " + output, "Check that its directory exists and is writable.", refused);
        }
        cliContext
                .out()
                .println("Wrote " + output + ". Review its comments, then run: ./chaos run --stack "
                        + Shell.quote(output));
    }

    private void checkArguments(Set<String> remote) {
        if (sources.contains(STANDARD_STREAM) && sources.size() > 1) {
            throw new Problem("- cannot be combined with other sources", "Specify either - or files and directories.");
        }
        for (var source : sources) {
            if (!source.equals(STANDARD_STREAM)
                    && !remote.contains(source)
                    && !RemoteManifests.isUrl(source)
                    && !Files.exists(Path.of(source))) {
                throw new Problem(source + " does not exist", "Specify manifests, a Helm chart or a kustomization.");
            }
        }
        if (!(values.isEmpty() && set.isEmpty())
                && remote.isEmpty()
                && sources.stream().noneMatch(SourceListDraft::isLocalChart)) {
            throw new Problem(
                    "--values and --set apply only to a Helm chart",
                    "Remove them, or specify a directory with a Chart.yaml.");
        }
    }

    /** A relative path within a checkout, so that the file can be committed there; otherwise a file URL. */
    private String schema(Path directory) {
        var schema = cliContext.home().resolve("docs/stack.schema.json");
        var relative = directory.relativize(schema).toString();
        return directory.startsWith(cliContext.home()) && !relative.contains(" ")
                ? relative
                : schema.toUri().toString();
    }

    private StackDraft fromInput() {
        try {
            var text = new String(FileText.limited("standard input", System.in), StandardCharsets.UTF_8);
            new DraftInputLimit().add(text);
            var manifests = CustomManifests.parse("standard input", text);
            DraftInputLimit.checkObjects(manifests.objects());
            return new StackDraft(
                    named(StackDraft.namespaceOf(manifests).orElse("stack")),
                    Optional.empty(),
                    manifests,
                    List.of(),
                    context());
        } catch (IOException brokenOff) {
            throw new Problem(
                    "cannot read standard input", "Save the manifests to a file, and specify that.", brokenOff);
        }
    }

    private String fromFiles(Path directory, Map<String, RemoteChart> remote) {
        var last = sources.getLast();
        var from = RemoteManifests.isUrl(last)
                ? directory
                : Path.of(last).toAbsolutePath().normalize();
        var stack = named(remote.containsKey(last) ? remote.get(last).name() : SourceListDraft.stackName(from));
        try {
            return new SourceListDraft(stack, sources, remote, values, set, directory)
                    .verifiedText(schema(directory), cliContext.programs(), context());
        } catch (Problem unreadable) {
            // The 'deploy' key is not in a file yet, so its position means nothing to the user.
            throw unreadable.isIn("deploy")
                    ? new Problem(unreadable.reason(), unreadable.remedy(), unreadable)
                    : unreadable;
        }
    }

    private DraftContext context() {
        var testbeds = cliContext.home().resolve("kind-config");
        return new DraftContext(
                new NodeTimersFile(testbeds.resolve("node-timers.yaml")).read(TestbedDefaults.TIMERS),
                new TopologyFile(testbeds).read(TestbedDefaults.TOPOLOGY),
                output.equals(STANDARD_STREAM) ? "FILE" : output);
    }

    private String named(String otherwise) {
        return StackDraft.validName(name == null ? otherwise : name);
    }
}
