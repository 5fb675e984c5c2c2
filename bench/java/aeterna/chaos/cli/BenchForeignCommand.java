package aeterna.chaos.cli;

import aeterna.chaos.bench.FilledApiServer;
import aeterna.chaos.bench.ForeignBench;
import aeterna.chaos.bench.ManyNodes;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.existing.Grant;
import aeterna.chaos.fault.Targets;
import aeterna.chaos.junit.Loss;
import aeterna.chaos.junit.PossibleLosses;
import aeterna.chaos.model.Problem;
import aeterna.chaos.own.StackFile;
import aeterna.chaos.wiring.ExistingCluster;
import aeterna.chaos.wiring.OwnRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how the harness grows with a cluster of others. */
@Command(
        name = "foreign",
        description =
                "Measure how finding victims, noticing a change, requests and memory grow with a cluster of others.",
        footer = {
            "",
            "Needs neither engine nor cluster, but Kubernetes' kube-apiserver and etcd on the PATH (conda-forge:",
            "kubernetes-server, etcd). It fills them with nodes and ten pods on each, all in one namespace, and acts with",
            "the rights that `./chaos rbac` prints. Raw results go to reports/bench/.",
            "Exit code: 0 the limits are kept, 1 they are not, 2 usage or environment."
        })
final class BenchForeignCommand implements Callable<Integer> {
    private static final String CONTEXT = "bench";

    private final CliContext cliContext;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            split = ",",
            defaultValue = "10,100,1000",
            description = "How many nodes the clusters have, one after the other (default: ${DEFAULT-VALUE}).")
    private List<Integer> nodes;

    BenchForeignCommand(CliContext cliContext) {
        this.cliContext = cliContext;
    }

    @Override
    public Integer call() {
        if (nodes.stream().anyMatch(size -> size < 2 || size > 5_000)) {
            throw new Problem("--nodes is " + nodes, "Kubernetes is made for up to 5000 nodes; say 2 or more.");
        }
        var folder = cliContext.benches().resolve("foreign-cluster");
        var stack = write(folder.resolve("stack.yaml"), """
            stack: %s
            clients: {web: {http: "web:80/"}}
            promises: {served again within: 30s, redundant again within: 3m}
            """.formatted(ManyNodes.NAMESPACE));
        var kubeconfig = folder.resolve("kubeconfig");
        var request = new OwnRequest(StackFile.read(stack), List.of()).in(new OwnRequest.There(CONTEXT, "none"));
        var environment = Map.of("KUBECONFIG", kubeconfig.toString());
        var cluster = new ExistingCluster(CONTEXT, environment, cliContext.clock());
        var owner = new ExistingCluster("owner", environment, cliContext.clock());
        var met = new ForeignBench(
                        there -> {
                            write(kubeconfig, there.kubeconfig());
                            try (var api = owner.connect()) {
                                api.cluster().apply(new Grant(CONTEXT, ExistingCluster.scope(request)).manifest());
                            }
                            return cluster.find(request);
                        },
                        testbed -> aim(cluster, request, testbed),
                        cliContext.clock(),
                        cliContext.console().out())
                .run(
                        nodes,
                        size -> new FilledApiServer(
                                size, folder.resolve("server"), cliContext.programs(), cliContext.clock()),
                        cliContext.benches());
        return met ? ExitCode.OK : ExitCode.MISSED;
    }

    /** One pod of a Deployment, and those of a node: as a run does before it hits them. */
    private void aim(ExistingCluster cluster, OwnRequest request, Testbed testbed) {
        var stack = cluster.stack(request, testbed, cliContext.home(), cliContext.programs());
        var losses = Loss.of(stack.controllers().subList(0, 1), List.of(), stack.file());
        var possible = PossibleLosses.on(testbed);
        for (var loss : losses) {
            if (possible.obstacle(loss).isEmpty()) {
                var hit = loss.fault()
                        .apply(loss.whom().apply(stack, Targets.on(testbed)))
                        .prepare(testbed, new Random(1))
                        .planned()
                        .hit();
                if (hit.pods().isEmpty()) {
                    throw new Problem(loss.name() + " found no victim", "It is a defect of the harness.");
                }
            }
        }
    }

    private static Path write(Path file, String text) {
        try {
            Files.createDirectories(file.getParent());
            return Files.writeString(file, text);
        } catch (IOException unwritable) {
            throw new Problem(file + " cannot be written", "Make its folder writable and not full.", unwritable);
        }
    }
}
