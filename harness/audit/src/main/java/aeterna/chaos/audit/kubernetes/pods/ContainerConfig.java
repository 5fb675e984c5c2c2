package aeterna.chaos.audit.kubernetes.pods;

import aeterna.chaos.audit.Manifests;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The configuration that one container gets, from its own fields and from the ConfigMaps of the manifests. */
public record ContainerConfig(Yaml container, PodController pods, Manifests manifests) {
    /** The values of its variables by name. As in Kubernetes, a later definition replaces an earlier one. */
    public Map<String, Yaml> variables() {
        var variables = new LinkedHashMap<String, Yaml>();
        for (var source : container.listAt("envFrom")) {
            data(source.textAt("configMapRef", "name"))
                    .forEach((key, value) ->
                            variables.put(source.textAt("prefix").orElse("") + key, value));
        }
        for (var variable : container.listAt("env")) {
            var value = variable.scalarAt("value")
                    .or(() -> variable.textAt("valueFrom", "configMapKeyRef", "key")
                            .map(data(variable.textAt("valueFrom", "configMapKeyRef", "name"))::get));
            variables.compute(variable.textAt("name").orElse(""), (name, earlier) -> value.orElse(null));
        }
        return variables;
    }

    /** The files of the ConfigMaps that it mounts. */
    public Stream<Yaml> files() {
        return container.listAt("volumeMounts").stream()
                .flatMap(mount -> pods.pod().listAt("volumes").stream()
                        .filter(volume -> volume.textAt("name").equals(mount.textAt("name")))
                        .flatMap(volume -> data(volume.textAt("configMap", "name")).entrySet().stream())
                        .filter(file -> mount.textAt("subPath")
                                .map(file.getKey()::equals)
                                .orElse(true))
                        .map(Map.Entry::getValue));
    }

    /** Its files, variables, command and arguments, in rising order of their usual precedence. */
    public List<Yaml> all() {
        return Stream.of(files(), variables().values().stream(), commandLine())
                .flatMap(values -> values)
                .toList();
    }

    /** The words of its command and arguments. */
    public Stream<Yaml> commandLine() {
        return Stream.of("command", "args")
                .flatMap(key -> container.listAt(key).stream())
                .filter(word -> word.textAt().isPresent());
    }

    private Map<String, Yaml> data(Optional<String> configMap) {
        var texts = new LinkedHashMap<String, Yaml>();
        configMap
                .flatMap(name -> manifests.named("ConfigMap", name, KubeObjects.namespace(pods.object())))
                .flatMap(object -> object.at("data"))
                .filter(Yaml::isMapping)
                .ifPresent(data -> texts.putAll(data.map()));
        texts.values().removeIf(value -> value.textAt().isEmpty());
        return texts;
    }
}
