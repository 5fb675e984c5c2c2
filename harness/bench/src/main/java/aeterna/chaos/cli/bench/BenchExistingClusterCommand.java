package aeterna.chaos.cli.bench;

import aeterna.chaos.bench.ExistingClusterBench;
import aeterna.chaos.bench.FilledApiServer;
import aeterna.chaos.bench.ManyNodes;
import aeterna.chaos.cli.help.Example;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.existing.Grant;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.custom.plan.CustomFaults;
import aeterna.chaos.model.Problem;
import aeterna.chaos.plan.FaultObstacles;
import aeterna.chaos.session.CustomRequest;
import aeterna.chaos.session.ExistingCluster;
import aeterna.chaos.stackfile.StackFile;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how the harness scales with the size of an existing cluster. */
@Command(
        name = "existing-cluster",
        description =
                "Measure how target selection, watch latency, API requests and memory scale with an existing cluster.",
        footer = {
            "",
            "Needs kube-apiserver and etcd on the PATH (conda-forge: kubernetes-server, etcd), but neither Docker nor a cluster."
                    + " Creates nodes with ten pods each in one namespace, and uses the RBAC permissions that `./chaos rbac` prints."
                    + " Raw results go to reports/bench/.",
            "Exit code: 0 the limits were met, 1 a limit was missed, 2 usage or environment error."
        })
@Example(does = "Measure the default sizes")
final class BenchExistingClusterCommand extends Benchmark {
    private static final String CONTEXT = "bench";

    @Option(
            names = "--nodes",
            paramLabel = "N",
            split = ",",
            defaultValue = "10,100,1000",
            description = "The cluster sizes to measure, in nodes (default: ${DEFAULT-VALUE}).")
    private List<Integer> nodes;

    @Override
    public Integer call() {
        if (nodes.stream().anyMatch(size -> size < 2 || size > 5_000)) {
            throw new Problem("--nodes is " + nodes, "Specify sizes from 2 to 5000 nodes.");
        }
        var folder = results().resolve("foreign-cluster");
        var stack = FilledApiServer.write(folder.resolve("stack.yaml"), """
            stack: %s
            clients: {web: {http: "web:80/"}}
            promises: {recoveryTime: 30s, redundancyTime: 3m}
            """.formatted(ManyNodes.NAMESPACE));
        var kubeconfig = folder.resolve("kubeconfig");
        var request = new CustomRequest(StackFile.read(stack), List.of())
                .in(new CustomRequest.ClusterRequest(CONTEXT, "none"));
        var environment = Map.of("KUBECONFIG", kubeconfig.toString());
        var cluster = new ExistingCluster(CONTEXT, environment, clock());
        var owner = new ExistingCluster("owner", environment, clock());
        Function<ManyNodes, Testbed> connect = there -> {
            FilledApiServer.write(kubeconfig, there.kubeconfig());
            try (var api = owner.connect()) {
                api.cluster().apply(new Grant(CONTEXT, ExistingCluster.scope(request)).manifest());
            }
            return cluster.find(request);
        };
        var bench = new ExistingClusterBench(connect, testbed -> aim(cluster, request, testbed), clock(), out());
        return exitCode(bench.run(
                nodes, size -> new FilledApiServer(size, folder.resolve("server"), programs(), clock()), results()));
    }

    /** One pod of a Deployment, and those of a node: as a run does before it hits them. */
    private void aim(ExistingCluster cluster, CustomRequest request, Testbed testbed) {
        var stack = cluster.stack(request, testbed, cliContext().home(), programs());
        var first = "[" + stack.controllers().get(0) + "]";
        var names = List.of("kill-pod-abruptly" + first, "kill-pod-gracefully" + first, "evict-node");
        var faults = new CustomFaults(stack.file(), new CustomManifests(List.of()), true)
                .on(testbed).stream()
                        .filter(fault ->
                                names.contains(fault.name()) || fault.kind().equals("kill-leader"))
                        .toList();
        var obstacles = new FaultObstacles(testbed.capabilities());
        for (var fault : faults) {
            if (obstacles.of(fault).isEmpty()) {
                var hit = fault.on(stack)
                        .prepare(testbed, new Random(1))
                        .planned()
                        .hit();
                if (hit.pods().isEmpty()) {
                    throw new Problem(fault.name() + " found no target", "This is a bug in the harness.");
                }
            }
        }
    }
}
