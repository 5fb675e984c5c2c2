package aeterna.chaos.cli.audit;

import aeterna.chaos.aeterna.plan.AeternaPlan;
import aeterna.chaos.audit.AuditInput;
import aeterna.chaos.audit.input.InputFiles;
import aeterna.chaos.audit.input.InputReader;
import aeterna.chaos.audit.input.LiveNamespace;
import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.cli.options.ProfileOption;
import aeterna.chaos.cli.options.RemoteChartOptions;
import aeterna.chaos.format.RunOptions;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.model.Issue;
import aeterna.chaos.model.Topology;
import aeterna.chaos.plan.FlavourChoice;
import aeterna.chaos.session.Harness;
import aeterna.chaos.session.TestbedDefaults;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.topology.TopologyFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Reads the input of an audit from files, a live namespace or the built-in stack; used as a picocli mixin. */
final class AuditSource {
    private final CliContext cliContext;
    private final Path directory;

    @Parameters(
            arity = "0..*",
            paramLabel = "PATH",
            description =
                    "A manifest file, a directory, a local or oci:// Helm chart, a Kustomize overlay, a Markdown file with YAML"
                            + " blocks, a stack file, or - for standard input.")
    private List<String> files = List.of();

    @Mixin
    private AuditChartOptions charts;

    @Mixin
    private RemoteChartOptions remoteCharts;

    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "Audit a live namespace in this kubeconfig context, using your kubectl."
                    + " Changes nothing and reads no Secrets.")
    private String context;

    @Option(
            names = "--namespace",
            paramLabel = "NAME",
            description = "The namespace to audit with --context (default: the context's), or to"
                    + " render Helm charts for (default: default).")
    private String namespace = "";

    @Option(
            names = "--topology",
            paramLabel = "NAME|FILE",
            description = "The nodes and zones to assume: a name in kind-config/ or a file in kind's format"
                    + " (default: the live cluster's, the profile's, or else " + TestbedDefaults.TOPOLOGY + ").")
    private String topology = "";

    @Mixin
    private ProfileOption profile;

    AuditSource(CliContext cliContext, Path directory) {
        this.cliContext = cliContext;
        this.directory = directory;
    }

    /**
     * What is audited.
     *
     * @param topologyAssumed whether the topology is only the default
     * @param timers the name of its node failure timers; empty if they are unknown
     * @param known the reason for allowing a finding, from a source other than the files
     */
    record Subject(
            AuditInput input,
            Topology topology,
            boolean topologyAssumed,
            String timers,
            Function<Issue, Optional<String>> known) {
        Subject(AuditInput input, Topology topology, boolean topologyAssumed) {
            this(input, topology, topologyAssumed, "", issue -> Optional.empty());
        }
    }

    Subject read(AuditUsage usage) {
        var subject = readObjects(usage);
        var remarks = topology.isEmpty()
                ? List.<String>of()
                : topologies().look(topology).remarks();
        return new Subject(
                subject.input()
                        .withGaps(
                                remarks.stream()
                                        .map(remark -> topology + ": " + remark)
                                        .toList(),
                                List.of()),
                subject.topology(),
                subject.topologyAssumed(),
                subject.timers(),
                subject.known());
    }

    private Subject readObjects(AuditUsage usage) {
        var stack = files.stream()
                .filter(name -> AuditedStack.isOne(directory.resolve(name)))
                .findFirst();
        if (stack.isPresent()) {
            usage.checkStackFile(stack.get(), files.size());
            var file = StackFile.read(directory.resolve(stack.get()));
            return new Subject(
                    new AuditedStack(file, cliContext.programs(), directory).read(),
                    topology(topology.isEmpty() ? TestbedDefaults.TOPOLOGY : topology),
                    topology.isEmpty(),
                    file.nodeTimers().orElse(""),
                    issue -> Optional.empty());
        }
        var remote = remoteCharts.among(files);
        var paths = InputFiles.of(directory, files, remote.keySet());
        // A mistyped path to a chart is the better message than an option without a chart.
        if (paths.problems().isEmpty() || !paths.charts().isEmpty()) {
            usage.check(paths.charts().size());
        }
        if (context != null) {
            return running(new LiveNamespace(cliContext.programs(), context, namespace));
        }
        if (files.isEmpty()) {
            return builtInStack();
        }
        var nodes = topology(topology.isEmpty() ? TestbedDefaults.TOPOLOGY : topology);
        var renderer =
                charts.renderer(cliContext.programs(), namespace.isEmpty() ? "default" : namespace, directory, remote);
        return new Subject(InputReader.read(paths, System.in, renderer), nodes, topology.isEmpty());
    }

    /** A live namespace on its cluster's nodes, unless --topology is given or the nodes cannot be read. */
    private Subject running(LiveNamespace live) {
        var there = live.read();
        if (!topology.isEmpty()) {
            return new Subject(there, topology(topology), false);
        }
        return live.topology()
                .map(nodes -> new Subject(there, nodes, false))
                .orElseGet(() -> new Subject(
                        there.withGaps(
                                List.of("not read: nodes; the audit assumes " + TestbedDefaults.TOPOLOGY
                                        + " unless you specify --topology"),
                                List.of()),
                        topology(TestbedDefaults.TOPOLOGY),
                        true));
    }

    /** The built-in stack. Its profile's known issues are allowed. */
    private Subject builtInStack() {
        // Findings show relative paths, as they do for arguments.
        var home = Path.of("").toAbsolutePath().relativize(cliContext.home());
        var configured = profile.read(home);
        var where = topology(
                topology.isEmpty()
                        ? configured.testbed().getOrDefault("topology", TestbedDefaults.TOPOLOGY)
                        : topology);
        var harness = new Harness(
                cliContext.home(),
                TestbedDefaults.NAME,
                ImageMode.AUTO,
                cliContext.programs(),
                cliContext.environment());
        var manifests = new AeternaPlan(
                        harness.planContext(),
                        FlavourChoice.of(RunOptions.of(System.getProperties())),
                        Optional.empty())
                .manifests(configured);
        var known = configured.expected().on(where);
        return new Subject(
                AuditInput.of(manifests.objects()),
                where,
                false,
                configured.testbed().getOrDefault("timers", TestbedDefaults.TIMERS),
                issue -> known.because(issue.kind(), issue.object()));
    }

    /** A topology of the project by its name, or a file by its path. */
    private Topology topology(String named) {
        return topologies().read(named);
    }

    private TopologyFile topologies() {
        return new TopologyFile(cliContext.home().resolve("kind-config"));
    }
}
