package aeterna.chaos.junit;

import aeterna.chaos.format.Nearest;
import aeterna.chaos.format.OptionForm;
import aeterna.chaos.format.RunOption;
import aeterna.chaos.model.Problem;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Refuses a property that nothing reads, because a mistyped {@code chaos.gate} would switch the gate off. */
final class KnownProperties {
    /** Longer names may belong to other tools, such as {@code chaos.monkey.enabled}. */
    private static final Pattern OURS = Pattern.compile("chaos\\.[^.]+");

    /** The properties of the launcher and of this project's build. */
    private static final Pattern INTERNAL = Pattern.compile("chaos\\.(home|launcher|launched|command|commit|planned"
            + "|terminal|columns|rows|plain|skipUnitTests|updateDocs|page|rounds|seeds)");

    private KnownProperties() {}

    static void require(Properties properties) {
        var known = documented();
        properties.stringPropertyNames().stream()
                .filter(OURS.asMatchPredicate())
                .filter(INTERNAL.asMatchPredicate().negate())
                .filter(name -> !known.contains(name))
                .sorted()
                .findFirst()
                .ifPresent(name -> {
                    throw new Problem("unknown property '" + name + "'", Nearest.remedy(name, known));
                });
    }

    private static List<String> documented() {
        var options = Stream.of(RunOption.values())
                .map(RunOption::form)
                .filter(form -> !form.property().isEmpty())
                .map(form -> form.property() + (form.kind() == OptionForm.Kind.PAIRS ? ".KEY" : ""));
        return Stream.concat(Stream.of("chaos.faults"), options).toList();
    }
}
