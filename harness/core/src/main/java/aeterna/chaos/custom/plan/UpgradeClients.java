package aeterna.chaos.custom.plan;

import aeterna.chaos.client.ApiSource;
import aeterna.chaos.model.Promise;
import aeterna.chaos.stackfile.CheckSpec;
import aeterna.chaos.stackfile.ClientSpec;
import aeterna.chaos.stackfile.ConsistencySpec;
import aeterna.chaos.stackfile.ExperimentSpec;
import aeterna.chaos.stackfile.LoadSpec;
import aeterna.chaos.stackfile.ServiceObjectives;
import aeterna.chaos.stackfile.StackFile;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/**
 * The clients of an upgrade: those of the reference, unless the release's stack file removes them. Users do not change with a release.
 * Loads and checks count as clients here.
 */
record UpgradeClients(StackFile reference, StackFile release) {
    /** A client that only gets another name is not removed. */
    Set<String> removed() {
        var now = definitions(release);
        var removed = new TreeSet<String>();
        definitions(reference).forEach((name, definition) -> {
            if (!now.containsKey(name) && !now.containsValue(definition)) {
                removed.add(name);
            }
        });
        return removed;
    }

    /** Those that only the release has. */
    Set<String> added() {
        var added = new TreeSet<>(definitions(release).keySet());
        added.removeAll(definitions(reference).keySet());
        return added;
    }

    /** The release's OpenAPI documents, by the name that the reference has for their client. */
    Map<String, ApiSource> releasedApis() {
        var before = definitions(reference);
        var now = definitions(release);
        var apis = new TreeMap<String, ApiSource>();
        for (var client : release.clients()) {
            client.api()
                    .ifPresent(api -> before.forEach((name, definition) -> {
                        if (now.containsKey(name)
                                ? name.equals(client.name())
                                : definition.equals(now.get(client.name()))) {
                            apis.put(name, api);
                        }
                    }));
        }
        return apis;
    }

    boolean noneRemains() {
        return Stream.concat(
                        reference.clients().stream().map(ClientSpec::name), reference.userWork().clientNames().stream())
                .allMatch(removed()::contains);
    }

    /** Rates and limits are left out, because they say nothing about the stack. */
    private static Map<String, Object> definitions(StackFile file) {
        var all = new TreeMap<String, Object>();
        file.clients().forEach(client -> {
            var settings = new TreeMap<>(client.arguments().written());
            settings.keySet().removeAll(Set.of("every", "deadline", "latencyLimit"));
            all.put(client.name(), List.of(client.address(), settings, client.tls()));
        });
        var work = file.userWork();
        Stream.of(
                        work.clientNames().stream(),
                        work.loads().stream().map(LoadSpec::name),
                        work.checks().stream().map(CheckSpec::name))
                .flatMap(names -> names)
                .forEach(name -> all.put(name, name));
        return all;
    }

    /** The release's objectives. Their workloads cannot run through a client that the upgrade lacks. */
    ServiceObjectives objectives(ExperimentSpec promised) {
        var all = promised.objectives();
        return Collections.disjoint(checked(all), added()) && Collections.disjoint(checked(all), removed())
                ? all
                : new ServiceObjectives(
                        all.promises(), all.waived(), all.judging(), all.timeout(), ConsistencySpec.NONE);
    }

    private static List<String> checked(ServiceObjectives objectives) {
        return objectives.consistency().clients().stream()
                .map(ConsistencySpec.CheckedClient::name)
                .toList();
    }

    /** The release's promises, as far as these clients can show them. */
    List<Promise> promises(ExperimentSpec promised) {
        var absent = new TreeSet<>(added());
        absent.addAll(removed());
        var noWriter = absent.containsAll(reference.promises().noDataLoss());
        if (!objectives(promised).equals(promised.objectives())) {
            absent.addAll(checked(promised.objectives()));
        }
        return reference.promisesOf(promised).stream()
                .filter(promise -> !absent.contains(StringUtils.substringAfter(promise.id(), ".")))
                .filter(promise -> !(noWriter && promise.id().matches("noDataLoss|singlePrimary")))
                .toList();
    }
}
