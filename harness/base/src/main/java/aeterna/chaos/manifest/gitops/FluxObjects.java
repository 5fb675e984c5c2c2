package aeterna.chaos.manifest.gitops;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.ProductionObjects;
import aeterna.chaos.manifest.RemoteChart;
import aeterna.chaos.manifest.SecretText;
import aeterna.chaos.manifest.gitops.GitOpsPart.NamedChart;
import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Resolves the references and variables of Flux's objects.
 *
 * @param seen the objects of the source so far
 */
record FluxObjects(Checkout checkout, List<Yaml> seen, GitOps.TestInputs inputs) {
    private static final Pattern VARIABLE = Pattern.compile("\\$(\\$?)\\{([A-Za-z_]\\w*)(?::?[=-]([^}]*))?}");

    NamedChart chart(Yaml release) {
        GitOps.refuse(release, release.get("spec"), "postRenderers");
        var referred = release.at("spec", "chartRef").map(reference -> source(release, reference));
        var spec = referred.map(found -> found.get("spec"))
                .orElseGet(() -> release.get("spec").get("chart").get("spec"));
        var remote = remote(release, spec);
        var values = new ArrayList<Path>();
        if (remote.isPresent()) {
            GitOps.refuse(release, spec, "valuesFiles");
        }
        spec.textListAt("valuesFiles").forEach(file -> values.add(checkout.resolve(release, file)));
        var set = new ArrayList<String>();
        for (var reference : release.listAt("spec", "valuesFrom")) {
            value(release, reference)
                    .ifPresent(text -> reference
                            .textAt("targetPath")
                            .ifPresentOrElse(
                                    path -> set.add(path + "=" + text), () -> values.add(Checkout.valuesFile(text))));
        }
        release.at("spec", "values").ifPresent(inline -> values.add(Checkout.valuesFile(inline.document())));
        var name = release.textAt("spec", "targetNamespace")
                        .map(namespace -> namespace + "-")
                        .orElse("")
                + KubeObjects.name(release);
        return new NamedChart(
                remote.isPresent()
                        ? checkout.root()
                        : checkout.resolve(release, spec.get("chart").text()),
                remote,
                release.textAt("spec", "releaseName").orElse(name),
                values,
                set,
                !release.isTrue("spec", "install", "disableWait"));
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

    private Optional<Yaml> find(Yaml owner, Yaml reference) {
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
                .or(() -> find(owner, reference).map(SecretText::of))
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

    /** The variables that a Kustomization defines. */
    Map<String, String> variables(Yaml kustomization) {
        var variables = new HashMap<String, String>();
        kustomization
                .listAt("spec", "postBuild", "substituteFrom")
                .forEach(reference -> variables.putAll(data(kustomization, reference)));
        variables.putAll(kustomization.textsAt("spec", "postBuild", "substitute"));
        return variables;
    }

    /** A parent's patch may turn substitution on, so it is off only in a repository whose Kustomizations never use it. */
    Yaml substituted(Yaml object, Map<String, String> defined) {
        var text = object.document();
        if (!text.contains("${")
                || Stream.of("annotations", "labels")
                        .anyMatch(
                                key -> object.is("disabled", "metadata", key, "kustomize.toolkit.fluxcd.io/substitute"))
                || (checkout.mentions("kustomize.toolkit.fluxcd.io/v") && !checkout.mentions("postBuild"))) {
            return object;
        }
        return object.parseGenerated(VARIABLE.matcher(text)
                        .replaceAll(found -> Matcher.quoteReplacement(
                                found.group(1).isEmpty()
                                        ? variable(object, found, defined)
                                        : found.group().substring(1))))
                .get(0);
    }

    private String variable(Yaml object, MatchResult found, Map<String, String> defined) {
        var name = found.group(2);
        var value = inputs.variables().getOrDefault(name, defined.getOrDefault(name, found.group(3)));
        if (value == null && !inputs.guessing()) {
            throw checkout.place(object, found.group())
                    .problem(
                            "the variable " + found.group() + " of " + KubeObjects.title(object) + " has no value",
                            "Add it to 'variables' in the 'gitops' entry of the stack file.");
        }
        return value == null ? inputs.variables().computeIfAbsent(name, this::guess) : value;
    }

    /** The nearest value in the repository, or else a reserved name or address. */
    private String guess(String name) {
        return checkout.objects(name + ":")
                .flatMap(object -> (object.is("ConfigMap", "kind")
                                ? object.textAt("data", name)
                                : object.textAt("spec", "postBuild", "substitute", name))
                        .stream())
                .filter(value -> !value.startsWith("ENC[") && !value.contains("${"))
                .findFirst()
                .orElse(
                        name.matches("(?i)(.*_)?(IP|ADDR|ADDRESS)(_.*)?")
                                ? "192.0.2.1"
                                : name.matches("(?i).*(DOMAIN|HOST).*") ? "example.test" : "test");
    }
}
