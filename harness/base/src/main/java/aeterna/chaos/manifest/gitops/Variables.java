package aeterna.chaos.manifest.gitops;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Replaces variables as Flux's {@code postBuild} does, and supplies the values that only production has. */
record Variables(Checkout checkout, GitOps.TestInputs inputs) {
    private static final Pattern EXPRESSION = Pattern.compile("\\$\\$|\\$\\{(\\w*)((?:\\$\\{[^}]*}|[^$}]+|\\$)*+)}");
    private static final Pattern DEFAULT = Pattern.compile("(?s)(?::[=?+-]|[=-])(.*)");
    private static final Pattern REPLACEMENT = Pattern.compile("(//?)(?![#%])([^/\\\\$]+)/([^\\\\$]*)");

    List<Yaml> substituted(List<Yaml> objects, Map<String, String> defined) {
        return objects.stream().map(object -> substituted(object, defined)).toList();
    }

    private Yaml substituted(Yaml object, Map<String, String> defined) {
        var text = object.document();
        var disabled = Stream.of("annotations", "labels")
                .anyMatch(key -> object.is("disabled", "metadata", key, "kustomize.toolkit.fluxcd.io/substitute"));
        return disabled || !EXPRESSION.matcher(text).find()
                ? object
                : object.parseGenerated(expanded(object, text, defined)).get(0);
    }

    private String expanded(Yaml object, String text, Map<String, String> defined) {
        return EXPRESSION
                .matcher(text)
                .replaceAll(found ->
                        Matcher.quoteReplacement(found.group(1) == null ? "$" : evaluated(object, found, defined)));
    }

    private String evaluated(Yaml object, MatchResult found, Map<String, String> defined) {
        var name = found.group(1);
        var operation = DEFAULT.matcher(found.group(2));
        if (operation.matches()) {
            var value = inputs.variables().getOrDefault(name, defined.getOrDefault(name, ""));
            return value.isEmpty() ? expanded(object, operation.group(1), defined) : value;
        }
        if (operation.usePattern(REPLACEMENT).matches()) {
            var limit = operation.group(1).equals("/") ? 2 : -1;
            return String.join(
                    operation.group(3), value(object, name, defined).split(Pattern.quote(operation.group(2)), limit));
        }
        if (!found.group(2).isEmpty()) {
            throw ControllerFields.refusal(object, checkout.place(object, found.group()), found.group());
        }
        return value(object, name, defined);
    }

    private String value(Yaml object, String name, Map<String, String> defined) {
        var value = inputs.variables().getOrDefault(name, defined.get(name));
        if (value == null && !inputs.guessing()) {
            throw checkout.place(object, "${" + name)
                    .problem(
                            "the variable ${" + name + "} of " + KubeObjects.title(object) + " has no value",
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
