package aeterna.chaos.cli.options;

import aeterna.chaos.format.RunOption;
import aeterna.chaos.format.RunOptions;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/** A picocli mixin that gives a command some of the {@link RunOption options of run}. */
public abstract class DeclaredOptions {
    private final List<RunOption> options;
    private CommandSpec spec;

    protected DeclaredOptions(RunOption... options) {
        this.options = List.of(options);
    }

    @Spec
    void declareIn(CommandSpec own) {
        spec = own;
        options.forEach(option -> declare(option, own));
    }

    /** The values of its own options, of those of its mixins, and of all properties. */
    protected final RunOptions values() {
        return valuesIn(spec);
    }

    static void declare(RunOption option, CommandSpec command) {
        var form = option.form();
        var builder = OptionSpec.builder(form.name())
                .description(option.help().replace("%", "%%"))
                .paramLabel(form.label());
        var typed = switch (form.kind()) {
            case FLAG -> builder.type(Boolean.class).negatable(Boolean.parseBoolean(form.usual()));
            case TEXT -> builder.type(String.class);
            case LIST -> builder.type(List.class).auxiliaryTypes(String.class);
            case PAIRS -> builder.type(Map.class).auxiliaryTypes(String.class, String.class);
        };
        command.addOption(typed.build());
    }

    static RunOptions valuesIn(CommandSpec command) {
        var given = new EnumMap<RunOption, List<String>>(RunOption.class);
        for (var option : RunOption.values()) {
            var declared = command.optionsMap().get(option.form().name());
            var values = declared == null ? List.<String>of() : texts(declared.getValue());
            if (!values.isEmpty()) {
                given.put(option, values);
            }
        }
        return new RunOptions(given, System.getProperties());
    }

    private static List<String> texts(Object value) {
        if (value instanceof Map<?, ?> pairs) {
            return pairs.entrySet().stream()
                    .map(pair -> pair.getKey() + "=" + pair.getValue())
                    .toList();
        }
        return (value instanceof Collection<?> several ? several.stream() : Stream.ofNullable(value))
                .map(Objects::toString)
                .toList();
    }
}
