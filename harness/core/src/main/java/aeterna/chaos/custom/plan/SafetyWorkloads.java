package aeterna.chaos.custom.plan;

import aeterna.chaos.check.Promises;
import aeterna.chaos.client.ClientProtocol.Feature;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.stackfile.ClientSpec;
import aeterna.chaos.stackfile.ConsistencySpec;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.workload.Overwrites;
import aeterna.chaos.workload.RegisterClient;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** What a safety-only schedule adds for the clients of a stack file. */
record SafetyWorkloads(StackFile file, ConsistencySpec promised) {

    /** An overwrite or a delete is a write, so {@code noDataLoss} covers it. A file that lists the clients itself gets no others. */
    private List<ClientSpec> implied() {
        return promised.listsOverwrites()
                ? List.of()
                : file.clients().stream()
                        .filter(client -> client.supports(Feature.REGISTERS) && writes(client.name()))
                        .toList();
    }

    private boolean writes(String client) {
        return file.promises().noDataLoss().contains(client);
    }

    Experiment addTo(Experiment experiment, Function<String, Endpoint> endpoints) {
        var whole = experiment;
        for (var client : implied()) {
            whole = whole.alsoUnder(new Overwrites(
                            RegisterClient.of(endpoints.apply(client.name()), client.deadline()), client.every()))
                    .alsoPromise(Promises.noRevertedWrites(client.name()));
        }
        return whole;
    }

    /** One line for each client. */
    List<String> coverage() {
        var ofContainer = "new and old writes; for overwrites and deletes, implement get, set and delete,"
                + " and list it under noRevertedWrites";
        return Stream.concat(
                        file.clients().stream().map(client -> line(client.name(), withoutOverwrites(client))),
                        file.userWork().clientNames().stream().map(name -> line(name, ofContainer)))
                .toList();
    }

    private static String withoutOverwrites(ClientSpec client) {
        if (client.supports(Feature.QUEUE)) {
            return "new messages, and old ones if the broker retains them";
        }
        return client.supports(Feature.REGISTERS)
                ? "new and old writes; for overwrites and deletes, list it under noRevertedWrites"
                : "new and old writes; its protocol cannot overwrite or delete";
    }

    private String line(String name, String withoutOverwrites) {
        var overwrites = implied().stream().anyMatch(client -> client.name().equals(name))
                || promised.clients().stream().anyMatch(client -> client.name().equals(name) && client.overwrites());
        return "data of " + name + ": "
                + (overwrites
                        ? "new and old writes, overwrites and deletes"
                        : writes(name) ? withoutOverwrites : "no ledger, because it is not under noDataLoss");
    }
}
