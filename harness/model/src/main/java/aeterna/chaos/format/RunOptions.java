package aeterna.chaos.format;

import aeterna.chaos.model.Problem;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The values of the {@link RunOption options}. The command line takes precedence over the properties.
 *
 * @param commandLine the values of each option that it has. A flag has {@code true} or {@code false}
 */
public record RunOptions(Map<RunOption, List<String>> commandLine, Properties properties) {
    public RunOptions {
        commandLine = Map.copyOf(commandLine);
    }

    /** For a run that Maven or an IDE started. */
    public static RunOptions of(Properties properties) {
        return new RunOptions(Map.of(), properties);
    }

    public static RunOptions none() {
        return of(new Properties());
    }

    /** A copy with that option on its command line. */
    public RunOptions with(RunOption option, String... values) {
        var more = new EnumMap<RunOption, List<String>>(RunOption.class);
        more.putAll(commandLine);
        more.put(option, List.of(values));
        return new RunOptions(more, properties);
    }

    /** Its value, which can be an empty text; empty if it is not set. */
    public Optional<String> given(RunOption option) {
        return list(option).stream().findFirst();
    }

    /** Its value, or else its default. */
    public String text(RunOption option) {
        return given(option).orElse(option.form().usual());
    }

    /** A typo in a property is refused, because it could switch the gate off. */
    public boolean isOn(RunOption option) {
        var value = given(option)
                .orElse(
                        option.form().usual().isEmpty()
                                ? "false"
                                : option.form().usual());
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "", "true" -> true;
            case "false" -> false;
            default ->
                throw new Problem(
                        "invalid value '" + value + "' of " + option.form().property(), "Specify true or false.");
        };
    }

    /** The values of an option that can be repeated. */
    public List<String> list(RunOption option) {
        var property = option.form().property();
        var value = property.isEmpty() ? null : properties.getProperty(property);
        return commandLine.getOrDefault(option, value == null ? List.of() : List.of(value));
    }

    /** The values by their keys. */
    public Map<String, String> pairs(RunOption option) {
        var pairs = new TreeMap<String, String>();
        for (var property : propertiesOf(option)) {
            var prefix = property + ".";
            properties.stringPropertyNames().stream()
                    .filter(name -> name.startsWith(prefix))
                    .forEach(name -> pairs.putIfAbsent(name.substring(prefix.length()), properties.getProperty(name)));
        }
        commandLine.getOrDefault(option, List.of()).stream()
                .map(pair -> pair.split("=", 2))
                .forEach(pair -> pairs.put(pair[0], pair[1]));
        return pairs;
    }

    /** The manual of version 1.2.0 has both spellings of {@code chaos.flavor}. */
    private static List<String> propertiesOf(RunOption option) {
        var property = option.form().property();
        if (option == RunOption.FLAVOR) {
            return List.of(property, "chaos.flavour");
        }
        return property.isEmpty() ? List.of() : List.of(property);
    }

    /** The values that a suggested command repeats, without defaults. */
    public List<OptionValue> repeated() {
        var values = new ArrayList<OptionValue>();
        Stream.of(RunOption.values())
                .filter(option -> option.form().repeated() != OptionForm.Suggested.NEVER)
                .forEach(option -> {
                    var form = option.form();
                    if (form.kind() == OptionForm.Kind.PAIRS) {
                        pairs(option)
                                .forEach((key, value) -> values.add(
                                        new OptionValue(form.name() + "=" + key, form.property() + "." + key, value)));
                    } else {
                        list(option).stream()
                                .filter(value -> !value.equals(form.usual()))
                                .forEach(value -> values.add(new OptionValue(form.name(), form.property(), value)));
                    }
                });
        values.removeIf(one -> one.value().isEmpty());
        return values;
    }

    /**
     * One value.
     *
     * @param option what precedes the value's equals sign on a command line
     */
    public record OptionValue(String option, String property, String value) {}
}
