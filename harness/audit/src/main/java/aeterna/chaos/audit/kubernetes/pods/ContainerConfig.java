package aeterna.chaos.audit.kubernetes.pods;

import aeterna.chaos.manifest.PodController;
import aeterna.chaos.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The configuration that one container gets, from its own fields and from the ConfigMaps of the manifests. */
public record ContainerConfig(Yaml container, PodController pods) {
    /** The values of its variables by name. */
    public Map<String, Yaml> variables() {
        var variables = new LinkedHashMap<String, Yaml>();
        pods.config()
                .variables(container)
                .forEach(one -> one.value().ifPresent(value -> variables.put(one.name(), value)));
        return variables;
    }

    /** The files of the ConfigMaps that it mounts. */
    public Stream<Yaml> files() {
        return container.listAt("volumeMounts").stream()
                .flatMap(mount -> pods.pod().listAt("volumes").stream()
                        .filter(volume -> volume.textAt("name").equals(mount.textAt("name")))
                        .flatMap(volume -> volume.textAt("configMap", "name").stream())
                        .flatMap(name -> pods.config().entries("ConfigMap/" + name).entrySet().stream())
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
}
