package aeterna.chaos.manifest.gitops;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.ProductionObjects;
import aeterna.chaos.manifest.RemoteChart;
import aeterna.chaos.manifest.SecretText;
import aeterna.chaos.manifest.gitops.GitOpsPart.NamedChart;
import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import okio.ByteString;

/**
 * Resolves the references of Flux's objects.
 *
 * @param seen the objects of the source so far
 */
record FluxObjects(Checkout checkout, List<Yaml> seen, GitOps.TestInputs inputs) {
    private static final int LONGEST_RELEASE = 53;
    private static final Map<String, String> RENDER_FLAGS = Map.of(
            "disableHooks", "--no-hooks",
            "disableOpenAPIValidation", "--disable-openapi-validation",
            "disableSchemaValidation", "--skip-schema-validation");

    NamedChart chart(Yaml release) {
        var referred = release.at("spec", "chartRef").map(reference -> source(release, reference));
        var spec = referred.map(found -> found.get("spec"))
                .orElseGet(() -> release.get("spec").get("chart").get("spec"));
        var remote = remote(release, spec);
        var path = remote.isPresent()
                ? checkout.root()
                : checkout.resolve(release, spec.get("chart").text());
        var values = new ArrayList<>(valuesFiles(release, spec, remote.isPresent(), path));
        var options = NamedChart.flags(release.atOrSelf("spec", "install"), RENDER_FLAGS);
        if (release.is("Skip", "spec", "install", "crds") || release.isTrue("spec", "install", "skipCRDs")) {
            options.add("--skip-crds");
        }
        var upgrade = release.atOrSelf("spec", "upgrade");
        var upgradeOptions = NamedChart.flags(upgrade, RENDER_FLAGS);
        var set = new ArrayList<String>();
        addValues(release, values, set);
        options.addAll(set);
        upgradeOptions.addAll(set);
        var prefix = release.textAt("spec", "targetNamespace").map(namespace -> namespace + "-");
        var name = release.textAt("spec", "releaseName").orElse(prefix.orElse("") + KubeObjects.name(release));
        if (name.length() > LONGEST_RELEASE) {
            name = "%.40s-%.12s"
                    .formatted(name, ByteString.encodeUtf8(name).sha256().hex());
        }
        return new NamedChart(
                path,
                remote,
                name,
                values,
                options,
                !release.isTrue("spec", "install", "disableWait"),
                UpgradeSettings.ofFlux(upgrade, upgradeOptions));
    }

    /** In Flux, these replace the chart's own values. Helm can only add to them, and only from local files. */
    private List<Path> valuesFiles(Yaml release, Yaml spec, boolean remote, Path chart) {
        var names = spec.textListAt("valuesFiles");
        var files = names.stream()
                .filter(name -> !remote
                        && (!spec.isTrue("ignoreMissingValuesFiles")
                                || checkout.find(name).isPresent()))
                .map(name -> checkout.resolve(release, name))
                .toList();
        var own = chart.resolve("values.yaml");
        var complete = remote ? names.equals(List.of("values.yaml")) : files.contains(own) || Files.notExists(own);
        if (!names.isEmpty() && !complete) {
            var what = remote ? "'valuesFiles' in the remote chart" : "'valuesFiles' without the values.yaml";
            throw ControllerFields.refusal(release, checkout.place(release, names.get(0)), what);
        }
        return files;
    }

    /** Later values replace a {@code targetPath}, except that Flux writes the first one into a mapping that only the inline values have. */
    private void addValues(Yaml release, List<Path> files, List<String> options) {
        var inline = release.at("spec", "values").stream().toList();
        var merged = new ArrayList<Yaml>();
        var targets = new LinkedHashMap<String, List<String>>();
        Consumer<Yaml> merge = values -> {
            targets.keySet().removeIf(target -> values.has(target.split("\\.", -1)));
            merged.add(values);
            files.add(Checkout.valuesFile(values.document()));
        };
        for (var reference : release.listAt("spec", "valuesFrom")) {
            var text = value(release, reference);
            var target = reference.textAt("targetPath").orElse("");
            if (text.isPresent() && target.isEmpty()) {
                Yaml.parseAll("the values in " + reference.get("name").text(), text.get())
                        .forEach(merge);
            } else if (text.isPresent()) {
                var parent = target.replaceFirst("\\.?[^.]*$", "").split("\\.", -1);
                Predicate<Yaml> hasParent = values -> values.has(parent);
                var set = set(target, text.get(), reference.isTrue("literal"));
                if (inline.stream().anyMatch(hasParent) && merged.stream().noneMatch(hasParent)) {
                    options.addAll(set);
                } else {
                    targets.put(target, set);
                }
                merged.addAll(inline);
            }
        }
        inline.forEach(merge);
        targets.values().forEach(options::addAll);
    }

    private static List<String> set(String target, String text, boolean literal) {
        if (literal) {
            return NamedChart.set(target, text.replaceAll("[\\\\,\\[\\]{}]", "\\\\$0"), true);
        }
        var quoted = text.matches("(?s)(['\"]).*\\1");
        return NamedChart.set(target, quoted ? text.replaceAll("^['\"]+|['\"]+\\z", "") : text, quoted);
    }

    /** @param spec that of an OCIRepository, or of a chart */
    private Optional<RemoteChart> remote(Yaml release, Yaml spec) {
        if (spec.has("url")) {
            var digest = spec.textAt("ref", "digest").map(text -> "@" + text).orElse("");
            var version = spec.textAt("ref", "semver")
                    .or(() -> spec.textAt("ref", "tag"))
                    .filter(any -> digest.isEmpty());
            return Optional.of(new RemoteChart(
                    spec.get("url").text() + digest, Optional.empty(), version, spec.isTrue("insecure")));
        }
        return spec.at("sourceRef")
                .filter(reference -> reference.is("HelmRepository", "kind"))
                .map(reference -> source(release, reference).get("spec"))
                .map(repository -> new RemoteChart(
                        spec.get("chart").text(),
                        repository.textAt("url"),
                        spec.textAt("version"),
                        repository.isTrue("insecure")));
    }

    private Yaml source(Yaml owner, Yaml reference) {
        return find(owner, reference)
                .orElseThrow(() -> missing(
                        owner,
                        reference,
                        "",
                        "Add it, or set 'root' in the stack file to the repository's top directory."));
    }

    Optional<Yaml> find(Yaml owner, Yaml reference) {
        var kind = reference.get("kind").text();
        var name = reference.get("name").text();
        var namespace = reference.textAt("namespace").orElse(KubeObjects.namespace(owner));
        Predicate<Yaml> matches = object -> KubeObjects.id(object).equals(kind + "/" + name)
                && !object.has("sops")
                && (namespace.isEmpty()
                        || object.textAt("metadata", "namespace")
                                .orElse(namespace)
                                .equals(namespace));
        return seen.stream()
                .filter(matches)
                .findFirst()
                .or(() -> checkout.objects(kind, name).filter(matches).findFirst());
    }

    private Problem missing(Yaml owner, Yaml reference, String part, String remedy) {
        var name = reference.get("name").text();
        return checkout.place(owner, name)
                .problem(
                        KubeObjects.title(owner) + " needs " + part + "the "
                                + reference.get("kind").text() + " '" + name + "', which the repository lacks",
                        remedy);
    }

    private Map<String, String> data(Yaml owner, Yaml reference) {
        if (!reference.is("Secret", "kind")) {
            return find(owner, reference).map(found -> found.textsAt("data")).orElse(Map.of());
        }
        var name = reference.get("name").text();
        return Stream.of(KubeObjects.namespace(owner) + "/" + name, name)
                .flatMap(key -> Stream.ofNullable(inputs.secrets().get(key)))
                .findFirst()
                .or(() -> find(owner, reference).map(secret -> SecretText.of(secret, StandardCharsets.UTF_8)))
                .orElse(Map.of());
    }

    private Optional<String> value(Yaml release, Yaml reference) {
        var key = reference.textAt("valuesKey").orElse("values.yaml");
        var name = reference.get("name").text();
        if (inputs.guessing()
                && seen.stream()
                        .anyMatch(object -> ProductionObjects.secretOf(object).equals(Optional.of(name)))) {
            inputs.secrets()
                    .computeIfAbsent(name, any -> new TreeMap<>())
                    .put(key, reference.has("targetPath") ? ProductionObjects.TEST_VALUE : "{}");
        }
        var value = Optional.ofNullable(data(release, reference).get(key));
        if (value.isEmpty() && !reference.isTrue("optional")) {
            throw missing(
                    release,
                    reference,
                    "the key " + key + " of ",
                    "Add it to the repository. A Secret can also be listed under 'secrets' in the stack file.");
        }
        return value;
    }

    /** The variables that a Kustomization defines; empty if it substitutes nothing. */
    Optional<Map<String, String>> variables(Yaml kustomization) {
        var postBuild = kustomization.atOrSelf("spec", "postBuild");
        var references = postBuild.listAt("substituteFrom");
        Map<String, String> variables = new HashMap<>();
        references.forEach(reference -> variables.putAll(data(kustomization, reference)));
        variables.putAll(postBuild.textsAt("substitute"));
        variables.replaceAll((name, value) -> value.replace("\n", ""));
        var off = variables.isEmpty() && references.isEmpty() && !postBuild.is("Always", "substituteStrategy");
        return off ? Optional.empty() : Optional.of(variables);
    }
}
