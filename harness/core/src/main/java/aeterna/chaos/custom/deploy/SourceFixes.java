package aeterna.chaos.custom.deploy;

import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.manifest.SourceFormat;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Relates a cause and its patches to the charts and kustomizations that the user can edit. */
public final class SourceFixes {
    private final List<RenderedSource> sources;
    private final Map<ObjectId, String> templates = new HashMap<>();

    public SourceFixes(List<RenderedStep> steps) {
        sources = RenderedSource.among(steps);
    }

    SourceFixes(RenderedSource only) {
        sources = List.of(only);
    }

    /** Applies the rules to the sources' objects, and to the others of the stack. */
    public Explanation explain(Function<List<Yaml>, Explanation> rules, List<Yaml> others) {
        sources.stream().filter(RenderedSource::isChart).forEach(this::findTemplates);
        var withoutLine = new HashMap<String, String>();
        var objects = new ArrayList<>(others);
        for (var source : sources) {
            for (var object : source.objects()) {
                var template = Optional.ofNullable(templates.get(source.id(object)))
                        .map(file -> Yaml.parse(file, "kind: Template"));
                template.ifPresent(file -> withoutLine.put(file.place(), file.file()));
                objects.add(template.map(
                                file -> file.parseGenerated(object.document()).get(0))
                        .orElse(object));
            }
        }
        var found = rules.apply(objects).withPlaces(place -> withoutLine.getOrDefault(place, place));
        var patches = found.fix().map(Explanation.Fix::patches).orElse(List.of());
        return found.withEdits(
                sources.stream().flatMap(source -> edits(source, patches)).toList());
    }

    private void findTemplates(RenderedSource source) {
        var chart = source.chart();
        try {
            chart.byFile(source.programs(), source.release(), source.releaseNamespace(), source.earlierAmong(sources))
                    .forEach((file, objects) -> objects.forEach(object ->
                            templates.put(RenderedSource.id(object, source.releaseNamespace()), chart.file(file))));
        } catch (Problem unavailable) {
            // The cause is still known, and its place is the chart's entry in the stack file.
        }
    }

    private Stream<Explanation.SourceEdit> edits(RenderedSource source, List<Explanation.ObjectPatch> patches) {
        var own = patches.stream()
                .filter(patch -> source.has(ManifestPatches.id(patch)))
                .toList();
        if (source.isChart()) {
            return own.stream()
                    .map(patch -> value(new ValueSearch(source, source.earlierAmong(sources)), patch, patches)
                            .orElseGet(() -> new Explanation.SourceEdit(
                                    templates.getOrDefault(
                                            ManifestPatches.id(patch),
                                            source.place().place()),
                                    "")));
        }
        var kustomization = source.step()
                .source()
                .filter(found -> found.kind() == SourceFormat.KUSTOMIZE && !own.isEmpty())
                .flatMap(found -> SourceFormat.kustomizationIn(found.path()));
        return kustomization.stream()
                .flatMap(file -> Stream.concat(
                        own.stream().map(patch -> kustomized(Yaml.read(file), patch)),
                        patches.stream()
                                .filter(ManifestPatches::creates)
                                .map(patch -> new Explanation.SourceEdit(
                                        "a new file under 'resources' of " + file,
                                        ManifestPatches.created(patch)
                                                .document()
                                                .strip()))));
    }

    private static Optional<Explanation.SourceEdit> value(
            ValueSearch search, Explanation.ObjectPatch patch, List<Explanation.ObjectPatch> patches) {
        if (patches.size() == 1) {
            return search.find(patch);
        }
        var addsClaim = patches.size() == 2
                && patches.stream()
                        .anyMatch(other ->
                                ManifestPatches.creates(other) && other.kind().equals("PersistentVolumeClaim"));
        return addsClaim ? search.findPersistence(patch) : Optional.empty();
    }

    /** Kustomize applies its patches before its prefix, its suffix and its replica counts. */
    private static Explanation.SourceEdit kustomized(Yaml kustomization, Explanation.ObjectPatch patch) {
        var name = patch.name()
                .replaceFirst(
                        "^" + Pattern.quote(kustomization.textAt("namePrefix").orElse("")), "")
                .replaceFirst(Pattern.quote(kustomization.textAt("nameSuffix").orElse("")) + "$", "");
        var operation = ManifestPatches.operations(patch).path(0);
        return kustomization.listAt("replicas").stream()
                .filter(entry -> (entry.is(name, "name") || entry.is(patch.name(), "name"))
                        && operation.path("path").asString().equals("/spec/replicas"))
                .findFirst()
                .map(entry -> new Explanation.SourceEdit(
                        entry.atOrSelf("count").place(), "count: " + operation.path("value")))
                .orElseGet(() -> new Explanation.SourceEdit(
                        kustomization.file(),
                        "patches:\n  - target: {kind: " + patch.kind() + ", name: " + YamlText.of(name)
                                + "}\n    patch: |-\n      " + patch.jsonPatch()));
    }
}
