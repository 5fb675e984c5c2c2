package aeterna.chaos.audit.kubernetes.lifecycle;

import aeterna.chaos.manifest.PodController;
import aeterna.chaos.yaml.Yaml;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How long a container's own settings let its shutdown last.
 *
 * @param place the variable, the arguments or the file that has the setting
 */
record ShutdownTimeout(String setting, int seconds, Yaml place) {
    private static final Pattern SETTING = Pattern.compile(
            "(?<![\\w.-])-*+([\\w.-]++)[\"']?(?:[ \\t]*+[=:][ \\t]*+|[ \\t]++)[\"']?(?:PT)?(\\d{1,7})(ms|[smSM])?(?![\\w.])");

    /** In lower case and without separators. Group 1 is the unit. */
    private static final Pattern NAME = Pattern.compile(
            ".*(?:timeoutpershutdownphase|shutdown(?:timeout|grace(?:period|time)?)"
                    + "|grace(?:ful)?timeout|terminationdrainduration)(?:in)?(s|secs?|seconds|ms|millis|milliseconds)?");

    /** A larger number without a unit may be milliseconds. */
    private static final int MOST_BARE_SECONDS = 499;

    /** The longest timeout in the container's arguments, its variables, and the files that it mounts. */
    static Optional<ShutdownTimeout> of(Yaml container, PodController pods) {
        var arguments = Stream.of("command", "args")
                .flatMap(key -> container.at(key).stream())
                .flatMap(words -> in(String.join(" ", words.textListAt()), words));
        var variables = pods.config().variables(container).stream()
                .flatMap(variable -> variable.value().stream()
                        .flatMap(value -> in(variable.name() + "=" + value.text(), variable.entry())));
        var own = Stream.concat(arguments, variables).max(Comparator.comparing(ShutdownTimeout::seconds));
        // Arguments and variables override files.
        return own.or(() -> files(container, pods).max(Comparator.comparing(ShutdownTimeout::seconds)));
    }

    private static Stream<ShutdownTimeout> files(Yaml container, PodController pods) {
        return container.listAt("volumeMounts").stream()
                .flatMap(mount -> pods.pod().listAt("volumes").stream()
                        .filter(volume -> volume.textAt("name").equals(mount.textAt("name")))
                        .flatMap(volume -> volume.textAt("configMap", "name").stream())
                        .flatMap(name -> pods.config().entries("ConfigMap/" + name).values().stream())
                        .flatMap(file -> file.text().lines())
                        .flatMap(line -> in(line.replaceFirst("(#|//).*", ""), mount)));
    }

    private static Stream<ShutdownTimeout> in(String text, Yaml place) {
        return SETTING.matcher(text).results().flatMap(found -> {
            var name = NAME.matcher(found.group(1).toLowerCase(Locale.ROOT).replaceAll("[._-]", ""));
            return name.matches()
                    ? seconds(Integer.parseInt(found.group(2)), found.group(3), name.group(1)).stream()
                            .map(seconds -> new ShutdownTimeout(found.group(1), seconds, place))
                    : Stream.empty();
        });
    }

    private static Optional<Integer> seconds(int number, String suffix, String unitInName) {
        var unit = suffix == null ? unitInName : suffix.toLowerCase(Locale.ROOT);
        if (unit == null) {
            return Optional.of(number).filter(bare -> bare <= MOST_BARE_SECONDS);
        }
        return Optional.of(unit.equals("m") ? number * 60 : unit.startsWith("m") ? number / 1000 : number);
    }
}
