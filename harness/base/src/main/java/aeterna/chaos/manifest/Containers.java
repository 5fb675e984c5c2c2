package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads what a container runs. */
public final class Containers {
    private static final Pattern ON = Pattern.compile("(?i)true|yes|on|1");

    private Containers() {}

    /** Whether the value of a program's own setting, such as a variable, turns it on. */
    public static boolean isOn(String value) {
        return ON.matcher(value).matches();
    }

    /** The last part of its image, without tag and digest, such as {@code etcd}. */
    public static String imageName(Yaml container) {
        var image = container.textAt("image").orElse("");
        var name = image.substring(image.lastIndexOf('/') + 1);
        return name.substring(0, (int)
                name.chars().takeWhile(letter -> letter != ':' && letter != '@').count());
    }

    /** Its name, command, arguments and variables ({@code NAME=value}), one per line. */
    public static String settings(Yaml container) {
        return container.listAt("env").stream()
                .map(variable -> "\n" + variable.textAt("name").orElse("") + "="
                        + variable.textAt("value").orElse(""))
                .collect(Collectors.joining("", command(container), ""));
    }

    /** Its name, command and arguments, one per line. */
    public static String command(Yaml container) {
        return Stream.of("name", "command", "args")
                .flatMap(key -> container.at(key).stream())
                .map(Yaml::scalarText)
                .collect(Collectors.joining("\n", "", "\n"));
    }
}
