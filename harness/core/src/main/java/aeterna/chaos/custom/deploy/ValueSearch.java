package aeterna.chaos.custom.deploy;

import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.KubernetesFields;
import aeterna.chaos.manifest.ManifestJson;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.stackfile.ManifestSource;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Finds the value with which a chart renders a patch, and changes nothing else.
 *
 * @param earlier the objects that are deployed before the chart
 */
record ValueSearch(RenderedSource source, List<Yaml> earlier) {
    private static final int MOST_RENDERINGS = 30;

    Optional<Explanation.SourceEdit> find(Explanation.ObjectPatch patch) {
        try {
            var original = render(source.chart());
            var before = json(original);
            var wanted = json(new ManifestPatches(List.of(patch)).appliedTo(original, source.releaseNamespace()));
            // Generated passwords differ in each rendering.
            var random = differences("", before, json(render(source.chart()))).collect(Collectors.toSet());
            var id = key(ManifestPatches.id(patch));
            return ValueGuess.of(before.path(id), wanted.path(id), knownValues()).stream()
                    .limit(MOST_RENDERINGS)
                    .filter(guess -> renderWith(guess)
                            .filter(objects ->
                                    differences("", wanted, json(objects)).allMatch(random::contains))
                            .isPresent())
                    .findFirst()
                    .map(guess -> new Explanation.SourceEdit(place(guess), guess.yaml()));
        } catch (Problem unavailable) {
            return Optional.empty();
        }
    }

    /**
     * Finds the switch with which the chart puts a claim where the patch does, and changes the claims of no other workload. The chart
     * names and sizes its claim itself, so the objects cannot equal those of the patch.
     */
    Optional<Explanation.SourceEdit> findPersistence(Explanation.ObjectPatch patch) {
        try {
            var wanted = claimedPaths(
                    new ManifestPatches(List.of(patch)).appliedTo(render(source.chart()), source.releaseNamespace()));
            return ValueGuess.ofPersistence(knownValues()).stream()
                    .limit(MOST_RENDERINGS)
                    .filter(guess ->
                            renderWith(guess).map(ValueSearch::claimedPaths).equals(Optional.of(wanted)))
                    .findFirst()
                    .map(guess -> new Explanation.SourceEdit(place(guess), guess.yaml()));
        } catch (Problem unavailable) {
            return Optional.empty();
        }
    }

    /** Each workload's name with the mount paths of its claims. A chart may turn a Deployment into a StatefulSet. */
    private static Set<List<String>> claimedPaths(List<Yaml> objects) {
        var paths = new HashSet<List<String>>();
        for (var workload : objects) {
            var claims = Stream.concat(
                            PodTemplates.spec(workload).stream()
                                    .flatMap(pod -> pod.listAt("volumes").stream())
                                    .filter(volume -> volume.has("persistentVolumeClaim"))
                                    .map(volume -> volume.textAt("name")),
                            workload.listAt("spec", "volumeClaimTemplates").stream()
                                    .map(claim -> claim.textAt("metadata", "name")))
                    .toList();
            PodTemplates.containers(workload).stream()
                    .flatMap(container -> container.listAt("volumeMounts").stream())
                    .filter(mount -> claims.contains(mount.textAt("name")))
                    .forEach(mount -> paths.add(List.of(
                            KubeObjects.name(workload),
                            mount.textAt("mountPath").orElse(""))));
        }
        return paths;
    }

    private List<Yaml> render(ManifestSource chart) {
        return chart.objects(source.programs(), source.release(), source.releaseNamespace(), earlier);
    }

    /** Empty if the chart rejects the value. */
    private Optional<List<Yaml>> renderWith(ValueGuess guess) {
        var chart = source.chart();
        try {
            var file = Files.writeString(Files.createTempFile("aeterna-chaos-values", ".yaml"), guess.yaml());
            try {
                return Optional.of(render(new ManifestSource(
                        chart.kind(),
                        chart.path(),
                        Stream.concat(chart.values().stream(), Stream.of(file)).toList(),
                        chart.set().stream().filter(pair -> !sets(pair, guess)).toList(),
                        chart.remote(),
                        chart.apiVersions(),
                        chart.options(),
                        chart.place())));
            } finally {
                Files.delete(file);
            }
        } catch (IOException | Problem rejected) {
            return Optional.empty();
        }
    }

    private static boolean sets(String pair, ValueGuess guess) {
        return pair.startsWith(String.join(".", guess.path()) + "=");
    }

    private List<Yaml> defaults() {
        var shown = source.programs()
                .capture(Invocation.of("helm", "show", "values")
                        .and(source.chart().location())
                        .atMost(Duration.ofMinutes(1)));
        return Yaml.parseAll(source.chart().file("values.yaml"), shown.out());
    }

    private Stream<Yaml> ownValues() {
        return source.chart().values().stream().flatMap(file -> Yaml.readAll(file).stream());
    }

    private Map<List<String>, Yaml> knownValues() {
        var known = new LinkedHashMap<List<String>, Yaml>();
        Stream.concat(defaults().stream(), ownValues()).forEach(values -> collect(List.of(), values.expanded(), known));
        return known;
    }

    private static void collect(List<String> path, Yaml value, Map<List<String>, Yaml> known) {
        known.put(path, value);
        if (value.isMapping()) {
            value.map()
                    .forEach((key, inner) ->
                            collect(Stream.concat(path.stream(), Stream.of(key)).toList(), inner, known));
        }
    }

    /** Where the value is set now. If only the chart sets it, the user's last values file is the place to override it. */
    private String place(ValueGuess guess) {
        if (source.step().part().isPresent()) {
            return source.place().place() + ", under 'values'";
        }
        if (source.chart().set().stream().anyMatch(pair -> sets(pair, guess))) {
            return source.place().place() + ", under 'set'";
        }
        return lastPlace(ownValues(), guess)
                .or(() -> source.chart().values().stream()
                        .reduce((first, last) -> last)
                        .map(Path::toString))
                .or(() -> lastPlace(defaults().stream(), guess))
                .orElseGet(() -> source.chart().file("values.yaml"));
    }

    private static Optional<String> lastPlace(Stream<Yaml> files, ValueGuess guess) {
        return files.flatMap(file -> file.at(guess.path().toArray(String[]::new)).stream())
                .reduce((first, last) -> last)
                .map(Yaml::place);
    }

    private JsonNode json(List<Yaml> objects) {
        var json = new ManifestJson(KubernetesFields.ofRelease());
        var all = JsonNodeFactory.instance.objectNode();
        objects.stream()
                .filter(object -> !HelmHooks.isAnyHook(object))
                .forEach(object -> all.set(key(RenderedSource.id(object, source.releaseNamespace())), json.of(object)));
        return all;
    }

    private static String key(ObjectId id) {
        return id.kind() + "/" + id.namespace() + "/" + id.name();
    }

    /** The paths of the scalars that differ. */
    private static Stream<String> differences(String path, JsonNode one, JsonNode other) {
        if (one.isValueNode() || other.isValueNode()) {
            return Stream.of(path).filter(any -> !one.equals(other));
        }
        if (one.isArray() || other.isArray()) {
            return IntStream.range(0, Math.max(one.size(), other.size()))
                    .boxed()
                    .flatMap(i -> differences(path + "/" + i, one.path(i), other.path(i)));
        }
        return Stream.concat(one.propertyNames().stream(), other.propertyNames().stream())
                .distinct()
                .flatMap(key -> differences(path + "/" + key, one.path(key), other.path(key)));
    }
}
