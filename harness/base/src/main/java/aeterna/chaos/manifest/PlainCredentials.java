package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the credentials that a workload has in plain text, so that a stack file can refer to them. */
public final class PlainCredentials {

    /** The password of Redis or RabbitMQ in an argument or a file, unless it is a reference. */
    private static final Pattern SETTING = Pattern.compile(
            "(?m)(?:^\\h*|^[^#\\n]*?--)(requirepass|default_pass)(?:\\h*=\\h*|\\h+)[\"']?([^\\s\"'$`]++)(?![$`])");

    private PlainCredentials() {}

    /**
     * The literal variables of its containers, and the settings {@code requirepass} and {@code default_pass}, by name. The first container
     * with a name counts.
     *
     * @param configMaps the data of a ConfigMap, by its name
     */
    public static Map<String, String> of(Yaml workload, Function<String, Map<String, String>> configMaps) {
        var values = new LinkedHashMap<String, String>();
        PodTemplates.spec(workload).ifPresent(pod -> {
            PodTemplates.allContainers(pod).forEach(container -> {
                var own = new LinkedHashMap<String, String>();
                for (var variable : container.listAt("env")) {
                    variable.textAt("value")
                            .filter(text -> !text.isEmpty())
                            .ifPresent(text -> own.put(variable.textAt("name").orElse(""), text));
                }
                own.forEach(values::putIfAbsent);
            });
            var commands = PodTemplates.allContainers(pod)
                    .map(container -> String.join(" ", container.textListAt("command")) + " "
                            + String.join(" ", container.textListAt("args")));
            var files = ConfigReference.in(pod)
                    .filter(reference -> reference.field().equals("configMap"))
                    .flatMap(volume -> configMaps.apply(volume.name().text()).values().stream());
            Stream.concat(commands, files)
                    .flatMap(text -> SETTING.matcher(text).results())
                    .forEach(found -> values.putIfAbsent(found.group(1), found.group(2)));
        });
        return values;
    }
}
