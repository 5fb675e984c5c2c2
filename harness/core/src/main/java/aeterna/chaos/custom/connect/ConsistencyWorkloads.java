package aeterna.chaos.custom.connect;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.stackfile.ConsistencySpec;
import aeterna.chaos.stackfile.ServiceRef;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.CasRegister;
import aeterna.chaos.workload.InstanceReads;
import aeterna.chaos.workload.Overwrites;
import aeterna.chaos.workload.RegisterClient;
import aeterna.chaos.workload.Workload;
import aeterna.chaos.workload.Workload.Running;
import aeterna.chaos.workload.transaction.TransactionClient;
import aeterna.chaos.workload.transaction.Transactions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The workloads for a stack file's consistency promises. They are resolved at their start, when the stack is steady.
 *
 * @param others the file's other workloads, which start first
 * @param endpoints the endpoint of each built-in client, by name
 */
public record ConsistencyWorkloads(
        Workload others,
        ConsistencySpec spec,
        StackFile file,
        Function<String, Endpoint> endpoints,
        UserWorkloads containers)
        implements Workload {
    @Override
    public Running start(Timekeeper time, Recorder recorder) {
        var all = Stream.concat(Stream.of(others), spec.clients().stream().flatMap(this::workloads));
        return Workload.together(all.toArray(Workload[]::new)).start(time, recorder);
    }

    private Stream<Workload> workloads(ConsistencySpec.CheckedClient checked) {
        var builtIn = file.clients().stream()
                .filter(client -> client.name().equals(checked.name()))
                .map(client -> workloads(
                        checked,
                        RegisterClient.of(endpoints.apply(client.name()), client.deadline()),
                        TransactionClient.of(endpoints.apply(client.name()), client.every(), client.deadline()),
                        client.every(),
                        Optional.of(client.serviceRef())));
        var inContainers = file.userWork().clients().stream()
                .filter(client -> client.name().equals(checked.name()))
                .map(client -> workloads(
                        checked,
                        RegisterClient.of(
                                client.name(), containers.programs(client), client.deadline(), checked.register()),
                        TransactionClient.of(
                                client.name(),
                                containers.programs(client).apply(Map.of()),
                                client.schedule(false).spacing(),
                                client.deadline()),
                        client.schedule(false).spacing(),
                        client.container().service()));
        return Stream.concat(builtIn, inContainers).flatMap(List::stream);
    }

    private List<Workload> workloads(
            ConsistencySpec.CheckedClient checked,
            RegisterClient client,
            TransactionClient transactions,
            Duration interval,
            Optional<ServiceRef> service) {
        var workloads = new ArrayList<Workload>();
        checked.instances()
                .map(instances -> instances.resolve(containers.testbed(), file.namespace(), service.orElseThrow()))
                .ifPresent(instances -> workloads.add(new InstanceReads(client, instances, interval)));
        if (checked.overwrites()) {
            workloads.add(new Overwrites(client, interval));
        }
        if (checked.register()) {
            workloads.add(new CasRegister(client, interval));
        }
        checked.transactions()
                .forEach(each -> workloads.add(new Transactions(transactions, each.workload(), each.isolation())));
        return workloads;
    }

    @Override
    public String toString() {
        return others + ", with consistency checks";
    }
}
