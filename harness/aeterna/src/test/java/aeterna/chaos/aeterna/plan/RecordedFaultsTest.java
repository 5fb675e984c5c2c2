package aeterna.chaos.aeterna.plan;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.aeterna.StackWorld;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.custom.plan.CustomFaults;
import aeterna.chaos.fakes.AddressedTestbed;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.fakes.Recorded;
import aeterna.chaos.model.Mark;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Promise;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.plan.FaultSelection;
import aeterna.chaos.plan.StackFaults;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.stackfile.StackFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Baselines and seeds depend on the names, order, defaults and seeded targets of experiments, so these must never change. */
class RecordedFaultsTest {
    private final List<String> lines = new ArrayList<>();

    @TempDir
    private Path directory;

    @Test
    void aeternasStack() throws IOException {
        try (var world = new StackWorld()) {
            describe(new AeternaFaults(), world.stack(new FakeTime()), true, "");
        }
        Recorded.assertUnchanged(getClass(), "recorded-aeterna.txt", lines);
    }

    @Test
    void aCustomStack() throws IOException {
        custom("", false, false, "");
        custom("", false, true, "");
        custom(
                "",
                false,
                false,
                "kill-pod-abruptly kill-pod-abruptly[agent] kill-pod-gracefully[books] roll-out roll-out[app]"
                        + " roll-out[agent] power-cut stall-disk loss");
        custom("", true, true, "");
        custom("", true, false, "latency packet-loss[web] loss[app]");
        custom("""
                experiments:
                  zones: {fault: {drain-zone: {workload: web, pick: each}}}
                  latency: {fault: {pod-latency: {workload: web, pick: each}}}
                  pod-latency: {fault: {pod-latency: {workload: web, pick: each}}}
                  packet-loss: {fault: {packet-loss: {from: {zoneOf: {leader: db}}, to: {zone: zone-c}}}}
                  sequence: {fault: {in-sequence: {faults: [{freeze-pod: {follower: db}}, {stress-cpu: {workload: web}}]}}}
                  minority: {fault: {partition-minority: {members: db}, duration: 9s}}
                  slow: {fault: {delay-dependency: {from: {workload: web}, to: {workload: books}}}}
                """, false, false, "");
        Recorded.assertUnchanged(getClass(), "recorded-custom.txt", lines);
    }

    private void custom(String more, boolean existingCluster, boolean all, String names) throws IOException {
        var world = new FakeWorld();
        for (var n = 1; n <= 3; n++) {
            world.add("web-" + n, "node-" + 2 * n, Map.of(), "ReplicaSet/web-5f");
            world.add("agent-" + n, "node-" + n, Map.of(), "DaemonSet/agent");
            world.add("books-" + n, "node-" + n, Map.of("role", n == 2 ? "primary" : "replica"), "Cluster/books");
        }
        world.add("probe", "node-2", Map.of(Mark.RUN, "run"), "Job/probe");
        var file = StackFile.read(Files.writeString(directory.resolve("stack.yaml"), """
                stack: aeterna
                deploy: {manifests: .}
                clients: {web: {tcp: "app:80"}}
                leaders: {db: {label: role=primary}}
                promises: {recoveryTime: 30s, redundancyTime: 3m}
                """ + more));
        var manifests = CustomManifests.parse("app.yaml", """
                {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: app}}
                ---
                {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}}
                ---
                {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}}
                ---
                {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: books}}
                ---
                {apiVersion: v1, kind: Service, metadata: {name: app}, spec: {selector: {a: b}, ports: [{port: 80}]}}
                """);
        var settings = new StackSettings(
                AddressedTestbed.of(world.testbed()), OwnStack.profile(file), Map.of(), new FakeTime());
        lines.add(("# " + (existingCluster ? "existing cluster " : "testbed ") + (all ? "--faults" : names)).strip());
        describe(
                new CustomFaults(file, manifests, existingCluster),
                new OwnStack(file, manifests, Map.of(), settings),
                all,
                names);
    }

    private void describe(StackFaults faults, ComponentStack stack, boolean all, String names) {
        var testbed = stack.settings().testbed();
        var selection = new FaultSelection(names.isEmpty() ? List.of() : List.of(names.split(" ")), all);
        for (var aimed : faults.resolve(selection.on(faults, testbed), () -> stack)) {
            var name = faults.experimentName(aimed);
            var fault = aimed.on(stack);
            var experiment = faults.experiment(aimed, stack);
            lines.add(name + ": " + fault);
            assertThat(experiment)
                    .extracting("hold")
                    .satisfies(hold -> lines.add("  " + hold + " "
                            + experiment.promises().stream().map(Promise::id).toList()));
            lines.add("  "
                    + Stream.of(1, 2000, 300000)
                            .map(seed -> {
                                try {
                                    var hit = fault.prepare(testbed, new Random(31L * seed + name.hashCode()))
                                            .planned()
                                            .hit();
                                    return Stream.of(hit.pods(), hit.nodes(), hit.zones())
                                            .flatMap(part -> part.stream())
                                            .toList()
                                            .toString();
                                } catch (Problem refused) {
                                    // The fake pods lack Aeterna's containers and mounts. The message names the chosen
                                    // pod.
                                    return refused.getMessage();
                                }
                            })
                            .toList()
                            .toString()
                            .replace("aeterna/", ""));
        }
    }
}
