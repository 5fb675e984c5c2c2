package aeterna.chaos.stackfile;

import aeterna.chaos.client.ClientKeys;
import aeterna.chaos.client.ClientProtocol.Feature;
import aeterna.chaos.format.Nearest;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Promise;
import aeterna.chaos.yaml.ValidationErrors;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks that the clients of a stack file can provide the evidence for its promises. */
final class PromiseClients {
    private final Map<String, Yaml> entries;
    private final List<ClientSpec> clients;
    private final UserWork userWork;
    private final Predicate<String> invalid;
    private final Set<String> readFromInstances = new HashSet<>();

    /** @param invalid whether a client has an error that is already reported */
    PromiseClients(Section file, List<ClientSpec> clients, UserWork userWork, Predicate<String> invalid) {
        entries = file.find("clients").filter(Yaml::isMapping).map(Yaml::map).orElse(Map.of());
        this.clients = clients;
        this.userWork = userWork;
        this.invalid = invalid;
    }

    void require(String name) {
        if (!entries.containsKey(name) && !invalid.test(name)) {
            throw new Problem("unknown client '" + name + "'", Nearest.remedy(name, entries.keySet()));
        }
    }

    void requireWritable(String name) {
        var writers = capable(ClientSpec::writes);
        if (!writers.contains(name) && !invalid.test(name)) {
            throw new Problem(
                    "'" + name + "' is not a client that writes",
                    writers.isEmpty()
                            ? "List a postgres or redis client, or an http client with 'write' and 'read'."
                            : "These clients write: " + String.join(", ", writers) + ".");
        }
    }

    void requireStream(String name) {
        require(name);
        if (!invalid.test(name)
                && clients.stream()
                        .noneMatch(client -> client.name().equals(name) && client.supports(Feature.STREAMS))) {
            throw new Problem(
                    "the client '" + name + "' does not count disconnects",
                    "Name a " + ClientSection.protocolsWith(Feature.STREAMS, " or ") + " client.");
        }
    }

    void requireConsumer(Yaml client, List<String> writers) {
        var name = client.text();
        require(name);
        if (invalid.test(name)) {
            return;
        }
        if (clients.stream().noneMatch(spec -> spec.name().equals(name) && spec.supports(Feature.QUEUE))) {
            throw client.problem(
                    "the client '" + name + "' does not consume messages", "Name an amqp or kafka client.");
        }
        if (!writers.contains(name)) {
            throw client.problem("the client '" + name + "' sends no messages", "List it under 'noDataLoss' too.");
        }
    }

    void requireJudgeable(Promise promise, JudgeSettings settings, Duration timeout) {
        var schedules = new ArrayList<>(userWork.schedules());
        clients.forEach(spec -> schedules.add(
                new Client(spec.name(), Op.Kind.READ, Op.Connection.NEW, spec.every(), spec.deadline(), 1)));
        for (var client : schedules) {
            promise.unjudgeable(client, settings, timeout).ifPresent(why -> {
                throw new Problem(
                        "this promise cannot be judged: " + why,
                        "Adjust the client's 'every' or 'deadline', or 'timeout' or 'quiet' under 'observation'.");
            });
        }
    }

    /** Each map has the place at which a promise first names a client. */
    ConsistencySpec workloads(
            Map<String, Yaml> readers,
            Map<String, Yaml> registers,
            Optional<Map<String, Yaml>> overwriters,
            List<ConsistencySpec.TransactionSpec> transactions) {
        var all = new LinkedHashMap<>(readers);
        registers.forEach(all::putIfAbsent);
        overwriters.orElse(Map.of()).forEach(all::putIfAbsent);
        transactions.forEach(each -> all.putIfAbsent(each.client().text(), each.client()));
        return new ConsistencySpec(
                all.keySet().stream()
                        .filter(invalid.negate())
                        .map(name -> new ConsistencySpec.CheckedClient(
                                name,
                                Optional.ofNullable(readers.get(name)).map(this::instances),
                                registers.containsKey(name),
                                overwriters.orElse(Map.of()).containsKey(name),
                                transactions.stream()
                                        .filter(each -> each.client().text().equals(name))
                                        .toList(),
                                all.get(name)))
                        .toList(),
                overwriters.isPresent());
    }

    /** The names of those built-in clients, and of the container clients, which can implement anything. */
    private List<String> capable(Predicate<ClientSpec> builtIn) {
        return Stream.concat(clients.stream().filter(builtIn).map(ClientSpec::name), userWork.clientNames().stream())
                .toList();
    }

    /** The name of a client that has the feature. */
    String supported(Yaml name, String key, Feature feature) {
        var capable = capable(client -> client.supports(feature));
        if (!capable.contains(name.text()) && !invalid.test(name.text())) {
            throw name.problem(
                    "'" + key + "' needs a " + ClientSection.protocolsWith(feature, ", ")
                            + " or container client, and '" + name.text() + "' is none",
                    capable.isEmpty()
                            ? "Add such a client. For other protocols, see docs/guides/custom-clients.md."
                            : "Name one of these clients: " + String.join(", ", capable) + ".");
        }
        return name.text();
    }

    private InstancesSpec instances(Yaml name) {
        readFromInstances.add(name.text());
        clients.stream()
                .filter(client -> client.name().equals(name.text()))
                .forEach(client -> client.protocol().validateInstanceReads(client.arguments()));
        if (userWork.clients().stream()
                .anyMatch(client -> client.name().equals(name.text())
                        && client.container().service().isEmpty())) {
            throw name.problem(
                    "the container client '" + name.text() + "' has no 'service', so its instances are unknown",
                    "Set 'service', and have the command connect to CHAOS_HOST and CHAOS_PORT.");
        }
        return entries.get(name.text())
                .at(InstancesSpec.KEY)
                .map(InstancesSpec::read)
                .orElse(InstancesSpec.DEFAULT);
    }

    /** To be called after the promises of the file and of all experiments are read. */
    void rejectUnusedKeys(List<String> writers, ValidationErrors errors) {
        entries.forEach((name, client) -> {
            var writes = writers.contains(name);
            client.at(InstancesSpec.KEY)
                    .filter(instances -> !readFromInstances.contains(name))
                    .filter(instances -> !writes || userWork.clientNames().contains(name))
                    .ifPresent(
                            instances -> errors.add(
                                    instances,
                                    "'instances' has no effect, because no promise is about the reads of '" + name
                                            + "'",
                                    "Name the client under staleReads, monotonicReads or noSeenValueLost, or remove 'instances'."));
            client.at(ClientKeys.EXPIRY.name())
                    .filter(expiry -> !writes)
                    .ifPresent(expiry -> errors.add(
                            expiry,
                            "'expiry' has no effect, because the client '" + name + "' does not write",
                            "List the client under noDataLoss, or remove 'expiry'."));
        });
    }
}
