package aeterna.chaos.stackfile;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * How a deployment on a testbed differs from production's: the keys {@code omit}, {@code secrets} and {@code readyPods}.
 *
 * @param omit each as {@code Kind} or {@code Kind/name}
 * @param secrets the entries of each test Secret, by {@code NAME} or {@code NAMESPACE/NAME}
 * @param readyPods how many pods must be Ready, by workload
 */
public record TestChanges(List<Yaml> omit, Map<String, Yaml> secrets, Map<String, Yaml> readyPods) {
    public static final TestChanges NONE = new TestChanges(List.of(), Map.of(), Map.of());

    /** Marks a claim or a database whose data source is omitted. */
    private static final String EMPTIED = "aeterna.chaos/starts-empty";

    private static final String MARK = "metadata: {annotations: {" + EMPTIED + ": 'true'}}";

    static TestChanges read(Section file) {
        Stream.of("omit", "secrets", "readyPods")
                .filter(key -> file.has(key) && !file.has("deploy"))
                .forEach(key -> {
                    throw file.get(key)
                            .problem("'" + key + "' needs 'deploy'", "Remove it, or let the harness deploy the stack.");
                });
        var changes = new TestChanges(
                file.list("omit"),
                file.find("secrets").map(Yaml::map).orElse(Map.of()),
                file.find("readyPods").map(Yaml::map).orElse(Map.of()));
        changes.secrets.forEach((name, entries) -> {
            if (!name.matches("([a-z0-9-]+/)?[a-z0-9][a-z0-9.-]*")
                    || !entries.textMap().keySet().stream().allMatch(key -> key.matches("[\\w.-]+"))) {
                throw entries.problem(
                        "the Secret '" + name + "' has an invalid name or key",
                        "Write it as login: {password: example}.");
            }
        });
        return changes;
    }

    public List<String> omitted() {
        return omit.stream().map(Yaml::text).toList();
    }

    public static boolean isAmong(Yaml object, List<String> omitted) {
        return omitted.contains(KubeObjects.kind(object)) || omitted.contains(KubeObjects.id(object));
    }

    /** The objects that remain. A claim loses an omitted data source, because it would otherwise stay Pending. */
    public static List<Yaml> without(List<String> omitted, List<Yaml> objects) {
        var emptied = Yaml.parse("omit", "{" + MARK + ", spec: {dataSource: null, dataSourceRef: null}}");
        return objects.stream()
                .filter(object -> !isAmong(object, omitted))
                .map(object -> isFilledFrom(omitted, object) ? object.patched(emptied) : object)
                .map(object -> KubeObjects.type(object).equals("Cluster.postgresql.cnpg.io")
                        ? withoutArchive(omitted, object)
                        : object)
                .toList();
    }

    /** CloudNativePG would wait for an omitted ObjectStore, whether the cluster archives to it or recovers from it. */
    private static Yaml withoutArchive(List<String> omitted, Yaml cluster) {
        Predicate<Yaml> usesOmitted = entry -> entry.atOrSelf("plugin")
                .textAt("parameters", "barmanObjectName")
                .filter(name -> omitted.contains("ObjectStore") || omitted.contains("ObjectStore/" + name))
                .isPresent();
        var recovery = cluster.atOrSelf("spec", "bootstrap", "recovery");
        var patches = new ArrayList<Yaml>();
        for (var list : List.of("plugins", "externalClusters")) {
            for (var entry :
                    cluster.listAt("spec", list).stream().filter(usesOmitted).toList()) {
                var name = entry.get("name").text();
                patches.add(Yaml.parse("omit", "[{$patch: delete, name: " + YamlText.of(name) + "}]")
                        .under("spec", list));
                if (recovery.is(name, "source")) {
                    patches.add(Yaml.parse("omit", "{" + MARK + ", spec: {bootstrap: {recovery: null, initdb: {}}}}"));
                    Stream.of("database", "owner", "secret")
                            .filter(recovery::has)
                            .forEach(key -> patches.add(recovery.get(key).under("spec", "bootstrap", "initdb", key)));
                }
            }
        }
        return patches.stream().reduce(cluster, Yaml::patched);
    }

    private static boolean isFilledFrom(List<String> omitted, Yaml claim) {
        return claim.is("PersistentVolumeClaim", "kind")
                && KubeObjects.specValues(claim, "dataSource(Ref)?")
                        .anyMatch(source -> omitted.contains(KubeObjects.kind(source))
                                || omitted.contains(KubeObjects.referenced(source)));
    }

    public Map<String, Integer> leastReady() {
        var least = new TreeMap<String, Integer>();
        readyPods.forEach((workload, count) -> least.put(workload, count.number(1, 1000)));
        return least;
    }

    /** One phrase for each change, for the conditions of a result. */
    public List<String> statements(List<Yaml> deployed) {
        var statements = new ArrayList<String>();
        omitted().forEach(name -> statements.add(name + " (omitted)"));
        deployed.stream()
                .filter(object -> object.has("metadata", "annotations", EMPTIED))
                .forEach(claim -> statements.add(KubeObjects.id(claim) + " (empty, without its data source)"));
        secrets.keySet().forEach(name -> statements.add("Secret " + name + " (test values)"));
        leastReady()
                .forEach((name, count) ->
                        statements.add(name + " (healthy with " + count + " Ready, if its other pods run)"));
        return statements;
    }

    /** The manifest of a test Secret. */
    public static String secret(String name, String namespace, Map<String, String> entries) {
        var slash = name.indexOf('/');
        return "{apiVersion: v1, kind: Secret, metadata: {namespace: %s, name: %s}, stringData: %s}"
                .formatted(
                        YamlText.of(slash < 0 ? namespace : name.substring(0, slash)),
                        YamlText.of(name.substring(slash + 1)),
                        YamlText.of(entries));
    }
}
