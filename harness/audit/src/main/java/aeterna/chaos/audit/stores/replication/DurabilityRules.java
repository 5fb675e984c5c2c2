package aeterna.chaos.audit.stores.replication;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.pods.ContainerConfig;
import aeterna.chaos.manifest.DataStore;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.OperatorKind;
import aeterna.chaos.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The rule for the settings with which a store acknowledges a write before it is on disk. */
public final class DurabilityRules {
    private static final String OFF = "off|false|no|0";

    /** Group 1 is the setting's name, and group 2 its value. */
    private static final Map<DataStore, Pattern> UNSYNCED = Map.of(
            DataStore.POSTGRESQL, setting("fsync|synchronous_commit|full_page_writes", OFF),
            DataStore.MYSQL, setting("innodb[-_]flush[-_]log[-_]at[-_]trx[-_]commit", "0|2"),
            DataStore.REDIS, setting("appendfsync", "no"),
            DataStore.ETCD, setting("unsafe[-_]no[-_]fsync", "true|$"),
            DataStore.ZOOKEEPER, setting("forceSync", "no"));

    private DurabilityRules() {}

    private static Pattern setting(String names, String values) {
        return Pattern.compile("(?im)^[^#\\n]*?(?<![a-z])(" + names + ")[\\s=:\"']*+(" + values + ")(?![\\w-])");
    }

    /** A store whose settings turn off the sync of its log. */
    public static final Rule UNSYNCED_WRITES = new Rule(
            "writes-not-synced",
            Severity.WARNING,
            "A power failure loses acknowledged writes. Without fsync or full page writes, it can also corrupt the database.",
            "Remove the setting, unless the data can be lost.",
            "https://www.postgresql.org/docs/current/non-durability.html",
            DurabilityRules::unsyncedWrites);

    private static void unsyncedWrites(Manifests manifests, Findings findings) {
        for (var pods : manifests.podControllers()) {
            for (var container : pods.containers()) {
                DataStore.holdingData(container).map(UNSYNCED::get).ifPresent(pattern -> {
                    var config = new ContainerConfig(container, pods);
                    var commandLine = config.commandLine().map(Yaml::text).collect(Collectors.joining("\n"));
                    var texts = new LinkedHashMap<Yaml, String>();
                    texts.put(container.at("args").orElse(container.atOrSelf("command")), commandLine);
                    config.variables().forEach((name, value) -> texts.put(value, name + "=" + value.text()));
                    config.files().forEach(file -> texts.put(file, file.text()));
                    texts.forEach((place, text) -> report(pattern, text, place, pods.id(), findings.of(pods)));
                });
            }
        }
        for (var cluster : manifests.ofKind(OperatorKind.CNPG_CLUSTER)) {
            // The rule acknowledged-alone reports synchronous_commit.
            for (var name : List.of("fsync", "full_page_writes")) {
                cluster.scalarAt("spec", "postgresql", "parameters", name)
                        .ifPresent(value -> report(
                                UNSYNCED.get(DataStore.POSTGRESQL),
                                name + "=" + value.text(),
                                value,
                                KubeObjects.id(cluster),
                                findings));
            }
        }
    }

    private static void report(Pattern pattern, String text, Yaml place, String object, Findings findings) {
        pattern.matcher(text)
                .results()
                .forEach(found -> findings.at(
                        place,
                        object,
                        found.group(1) + " is " + (found.group(2).isEmpty() ? "set" : found.group(2))
                                + ", so writes are not safely on disk when they are acknowledged"));
    }
}
