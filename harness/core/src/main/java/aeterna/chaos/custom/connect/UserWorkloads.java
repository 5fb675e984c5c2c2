package aeterna.chaos.custom.connect;

import aeterna.chaos.client.prometheus.PromqlApi;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.UserContainers;
import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.process.ProxyVariables;
import aeterna.chaos.stackfile.CheckSpec;
import aeterna.chaos.stackfile.ContainerClientSpec;
import aeterna.chaos.stackfile.ContainerSpec;
import aeterna.chaos.stackfile.UserWork;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.Workload;
import aeterna.chaos.workload.Workload.Running;
import aeterna.chaos.workload.checks.BackgroundLoad;
import aeterna.chaos.workload.checks.CheckSchedule;
import aeterna.chaos.workload.checks.CommandCheck;
import aeterna.chaos.workload.checks.CustomCheck;
import aeterna.chaos.workload.checks.QueryCheck;
import aeterna.chaos.workload.container.ContainerClient;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Turns a stack file's container clients, loads and checks into workloads. The containers' Services and Secrets are read when the
 * workloads start, so that a fault that blocks the Kubernetes API does not affect them.
 *
 * @param replaced replacement images, by the reference in the stack file
 */
public record UserWorkloads(
        UserWork work, Testbed testbed, String namespace, Map<String, String> replaced, Timekeeper time) {
    /**
     * The loads start first, so that the baseline and the first evaluation of each check see them.
     *
     * @param builtIn the workload of the other clients
     * @param writers the names of the clients that write
     */
    public Workload with(Workload builtIn, Collection<String> writers) {
        if (work.equals(UserWork.NONE)) {
            return builtIn;
        }
        return new Workload() {
            @Override
            public Running start(Timekeeper clock, Recorder recorder) {
                return resolved(builtIn, writers).start(clock, recorder);
            }

            @Override
            public String toString() {
                return "the clients, loads and checks of the stack file";
            }
        };
    }

    private Workload resolved(Workload builtIn, Collection<String> writers) {
        var all = new ArrayList<Workload>();
        work.loads()
                .forEach(load -> all.add(new BackgroundLoad(
                        load.name(), programs(load.container(), false).apply(Map.of()))));
        all.add(builtIn);
        for (var client : work.clients()) {
            all.add(new ContainerClient(
                    client.name(),
                    client.schedule(writers.contains(client.name())),
                    programs(client).apply(Map.of())));
        }
        work.checks()
                .forEach(check ->
                        all.add(new CheckSchedule(check.name(), check(check), check.timeout(), check.every())));
        return Workload.together(all.toArray(Workload[]::new));
    }

    private CustomCheck check(CheckSpec check) {
        if (check.container().isPresent()) {
            return new CommandCheck(programs(check.container().get(), false).apply(Map.of()), time);
        }
        var query = check.query().orElseThrow();
        var api = query.service()
                .map(service -> {
                    service.require(testbed.cluster(), namespace);
                    return PromqlApi.through(path -> service.get(testbed.cluster(), namespace, path));
                })
                .orElseGet(() -> PromqlApi.at(query.url().orElseThrow(), ProxyVariables.ofProcess()));
        return new QueryCheck(() -> api.datedValues(query.text()), query.atLeast(), query.atMost());
    }

    /** A client's program, with the given variables in the place of its own. */
    Function<Map<String, String>, UserProgram> programs(ContainerClientSpec client) {
        var seconds = BigDecimal.valueOf(client.deadline().toMillis(), 3).stripTrailingZeros();
        return programs(client.container(), true).compose(variables -> {
            var all = new TreeMap<>(variables);
            all.put("CHAOS_DEADLINE", seconds.toPlainString());
            return all;
        });
    }

    /** The function needs no Kubernetes API, so it can be used during a fault. */
    private Function<Map<String, String>, UserProgram> programs(ContainerSpec spec, boolean interactive) {
        var containers = testbed.userContainers()
                .orElseThrow(() -> spec.place()
                        .problem(
                                "the testbed " + testbed.name() + " cannot run containers",
                                "Use a k3s or kind testbed."));
        var own = spec.environment(testbed.cluster(), namespace);
        var nameServer = testbed.cluster().serviceAddress("kube-system", "kube-dns");
        return variables -> {
            var environment = new TreeMap<>(own);
            environment.putAll(variables);
            return program(
                    spec,
                    environment,
                    containers.program(new UserContainers.ContainerRequest(
                            replaced.getOrDefault(spec.image(), spec.image()),
                            spec.command(),
                            environment,
                            spec.files(),
                            interactive,
                            namespace,
                            nameServer)));
        };
    }

    private static UserProgram program(ContainerSpec spec, Map<String, String> environment, UserProgram program) {
        return new UserProgram() {
            @Override
            public RunningProgram start(ProgramListener listener) {
                try {
                    return program.start(listener);
                } catch (Problem failed) {
                    throw spec.place()
                            .problem(
                                    "cannot start the container: " + failed.getMessage(),
                                    "Check 'image' and 'command'.");
                }
            }

            @Override
            public List<String> secrets() {
                return spec.secrets(environment);
            }
        };
    }
}
