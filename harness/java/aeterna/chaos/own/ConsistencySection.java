package aeterna.chaos.own;

import aeterna.chaos.check.Promises;
import aeterna.chaos.client.EndpointSpec.Protocol;
import aeterna.chaos.model.Promise;
import aeterna.chaos.yaml.Objections;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the promises about reads and registers, and refuses clients that cannot provide their evidence. */
final class ConsistencySection {
    static final String STALE = "staleReads";
    static final String MONOTONIC = "monotonicReads";
    static final String SEEN = "noSeenValueLost";
    static final String LINEARIZABLE = "linearizable";

    private final Map<String, Yaml> entries;
    private final List<ClientSpec> clients;
    private final UserWork userWork;
    private final Predicate<String> invalid;
    private final Set<String> readFromInstances = new HashSet<>();

    /** @param invalid whether a client has an error that is already reported */
    ConsistencySection(Section file, List<ClientSpec> clients, UserWork userWork, Predicate<String> invalid) {
        entries = file.find("clients").filter(Yaml::isMapping).map(Yaml::map).orElse(Map.of());
        this.clients = clients;
        this.userWork = userWork;
        this.invalid = invalid;
    }

    /**
     * @param values the value of each key that is in force
     * @param promises receives the promises
     */
    ConsistencySpec read(Function<String, Optional<Yaml>> values, Consumer<Promise> promises) {
        var readers = new LinkedHashMap<String, Yaml>();
        var registers = new LinkedHashMap<String, Yaml>();
        values.apply(STALE).ifPresent(limits -> {
            if (!limits.isMapping() || limits.map().isEmpty()) {
                throw limits.problem(
                        "'" + STALE + "' needs a limit for each client",
                        "Write it like {db: 2s}. The limit 0s allows no stale read.");
            }
            limits.map().forEach((name, limit) -> {
                readers.put(supported(limits.key(name), STALE), limits.key(name));
                promises.accept(Promises.staleReadsAtMost(
                        name, limit.text().matches("0 ?(ms|s)?") ? Duration.ZERO : StackFile.duration(limit)));
            });
        });
        listed(values, MONOTONIC, readers).forEach(name -> promises.accept(Promises.monotonicReads(name)));
        listed(values, SEEN, readers).forEach(name -> promises.accept(Promises.noSeenValueLost(name)));
        readers.keySet().forEach(name -> promises.accept(Promises.noUnwrittenValueRead(name)));
        listed(values, LINEARIZABLE, registers).forEach(name -> promises.accept(Promises.linearizable(name)));

        var all = new LinkedHashMap<>(readers);
        registers.forEach(all::putIfAbsent);
        return new ConsistencySpec(all.keySet().stream()
                .filter(invalid.negate())
                .map(name -> new ConsistencySpec.CheckedClient(
                        name,
                        Optional.ofNullable(readers.get(name)).map(this::instances),
                        registers.containsKey(name),
                        all.get(name)))
                .toList());
    }

    private List<String> listed(Function<String, Optional<Yaml>> values, String key, Map<String, Yaml> places) {
        var names = new ArrayList<String>();
        for (var item : values.apply(key)
                .map(value -> value.isList() ? value.list() : List.of(value))
                .orElse(List.of())) {
            if (names.contains(supported(item, key))) {
                throw item.problem("'" + item.text() + "' is listed twice", "Remove one of them.");
            }
            names.add(item.text());
            places.putIfAbsent(item.text(), item);
        }
        return names;
    }

    private String supported(Yaml name, String key) {
        var capable = Stream.concat(
                        clients.stream()
                                .filter(client ->
                                        client.protocol() == Protocol.POSTGRES || client.protocol() == Protocol.REDIS)
                                .map(ClientSpec::name),
                        userWork.clientNames().stream())
                .toList();
        if (!capable.contains(name.text()) && !invalid.test(name.text())) {
            throw name.problem(
                    "'" + key + "' needs a postgres, redis or container client, and '" + name.text() + "' is none",
                    capable.isEmpty()
                            ? "Add such a client. For other protocols, see docs/container-clients.md."
                            : "Name one of these clients: " + String.join(", ", capable) + ".");
        }
        return name.text();
    }

    private InstancesSpec instances(Yaml name) {
        readFromInstances.add(name.text());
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
    void rejectUnusedInstances(Objections objections) {
        entries.forEach((name, client) -> client.at(InstancesSpec.KEY)
                .filter(instances -> !readFromInstances.contains(name))
                .ifPresent(instances -> objections.add(
                        instances,
                        "'instances' has no effect, because no promise is about the reads of '" + name + "'",
                        "Name the client under " + STALE + ", " + MONOTONIC + " or " + SEEN
                                + ", or remove 'instances'.")));
    }
}
